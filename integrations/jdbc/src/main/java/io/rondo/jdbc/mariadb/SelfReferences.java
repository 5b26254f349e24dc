package io.rondo.jdbc.mariadb;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.jdbc.write.Load;
import io.rondo.jdbc.write.LoadRules;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Loads a table of MariaDB or MySQL whose rows refer to each other. InnoDB checks a foreign key after each row, and not after
 * the statement, so it refuses valid rows for their order. It then undoes only that statement, which runs again here.
 */
record SelfReferences(MariaDbServer server, Load load) {
    private static final int HAS_CHILD = 1451;
    private static final int LACKS_PARENT = 1452;

    private static final String PARTS = """
            SELECT constraint_name, column_name, referenced_table_schema, referenced_table_name, referenced_column_name,
              referenced_table_schema = table_schema AND referenced_table_name = table_name
            FROM information_schema.key_column_usage
            WHERE table_schema = ? AND table_name = ? AND referenced_table_name IS NOT NULL""";

    /** One column of a foreign key. Tables and columns are quoted. */
    private record Part(String constraint, String column, String parent, String parentColumn, boolean toItself) {}

    /** If all rows go, their references to each other are cleared first. Those of other tables are checked as usual. */
    long delete(String statement) throws SQLException {
        try {
            return server.run(statement);
        } catch (ConnectorRefusal refusal) {
            List<Part> parts = foreignKeysAfter(refusal, HAS_CHILD);
            List<String> cleared = server.rows("SHOW COLUMNS FROM " + load.table() + " WHERE `Null` = 'YES'").stream()
                    .map(row -> server.quoted(row.get(0)))
                    .filter(column -> parts.stream()
                            .anyMatch(part -> part.toItself() && part.column().equals(column)))
                    .filter(column -> parts.stream()
                            .noneMatch(part ->
                                    part.toItself() && part.parentColumn().equals(column)))
                    .toList();
            if (cleared.isEmpty()
                    || !load.change().replaced().equals(LoadRules.ALL_ROWS)
                    || server.mayHaveTrigger(load.table(), "event_manipulation = 'UPDATE'")) {
                throw refusal;
            }
            server.run("UPDATE " + load.table() + " SET " + Load.each(cleared, column -> column + " = NULL", ", "));
            return server.run(statement);
        }
    }

    /** Queries check the table's foreign keys after the statement. They would not cover what a trigger writes elsewhere. */
    long insert(String statement) throws SQLException {
        try {
            return server.run(statement);
        } catch (ConnectorRefusal refusal) {
            List<Part> parts = foreignKeysAfter(refusal, LACKS_PARENT);
            if (server.mayHaveTrigger(load.table(), "event_manipulation = 'INSERT'")) {
                throw refusal;
            }
            long inserted;
            server.run("SET foreign_key_checks = 0");
            try {
                inserted = server.run(statement);
            } finally {
                server.run("SET foreign_key_checks = 1");
            }
            for (List<Part> key : parts.stream()
                    .collect(Collectors.groupingBy(Part::constraint))
                    .values()) {
                requireParents(key, refusal);
            }
            return inserted;
        }
    }

    /** Throws the refusal unless it has this code and the table refers to itself. */
    private List<Part> foreignKeysAfter(ConnectorRefusal refusal, int code) throws SQLException {
        if (refusal.getCause() instanceof SQLException cause && cause.getErrorCode() == code) {
            List<Part> parts = server.session.query(
                    row -> new Part(
                            row.getString(1),
                            server.quoted(row.getString(2)),
                            server.quoted(row.getString(3)) + "." + server.quoted(row.getString(4)),
                            server.quoted(row.getString(5)),
                            row.getBoolean(6)),
                    PARTS,
                    server.schemaAndName(load.table()));
            if (parts.stream().anyMatch(Part::toItself)) {
                return parts;
            }
        }
        throw refusal;
    }

    /** Locks the parent rows, as the server's own check does. */
    private void requireParents(List<Part> key, ConnectorRefusal refusal) throws SQLException {
        Part first = key.get(0);
        List<String> columns =
                key.stream().map(part -> "rondo_new." + part.column()).toList();
        String same = key.stream()
                .map(part -> "rondo_new." + part.column() + " = rondo_old." + part.parentColumn())
                .collect(Collectors.joining(" AND "));
        List<List<String>> orphans = server.rows("SELECT " + String.join(", ", columns) + " FROM " + load.table()
                + " AS rondo_new LEFT JOIN " + first.parent() + " AS rondo_old ON " + same + " WHERE rondo_old."
                + first.parentColumn() + " IS NULL AND "
                + Load.each(columns, column -> column + " IS NOT NULL", " AND ")
                + " LIMIT 1" + server.latestRows());
        if (!orphans.isEmpty()) {
            throw new ConnectorRefusal(
                    "A row of " + load.table() + " violates the foreign key " + first.constraint() + ": "
                            + first.parent() + " has no row with " + String.join(", ", orphans.get(0)) + ".",
                    refusal.getCause());
        }
    }
}
