package io.rondo.jdbc.sql;

/** A table's schema and name as the catalog has them, without quotes. */
public record QualifiedName(String schema, String table) {
    /** What {@link SqlWords#unquoted} makes of it. */
    public String text() {
        return schema + "." + table;
    }
}
