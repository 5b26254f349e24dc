package io.rondo.jdbc;

/** The kind of a database, as its URL tells. */
enum Dialect {
    POSTGRES,
    /** MariaDB or MySQL. */
    MARIADB,
    SQLITE,
    OTHER;

    static Dialect of(String url) {
        return switch (url.split(":", 3)[1]) {
            case "postgresql" -> POSTGRES;
            case "mariadb", "mysql" -> MARIADB;
            case "sqlite" -> SQLITE;
            default -> OTHER;
        };
    }
}
