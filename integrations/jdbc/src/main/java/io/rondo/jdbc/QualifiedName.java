package io.rondo.jdbc;

/** A table's schema and name as the catalog has them, without quotes. */
record QualifiedName(String schema, String table) {
    /** What {@link SqlWords#unquoted} makes of it. */
    String text() {
        return schema + "." + table;
    }
}
