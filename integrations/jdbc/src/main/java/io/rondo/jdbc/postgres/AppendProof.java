package io.rondo.jdbc.postgres;

import io.rondo.jdbc.write.Load;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Shows by queries that PostgreSQL will accept appended rows. That spares the rehearsal, which takes as long as the load
 * and leaves as many dead rows. In any doubt there is no proof, and the rehearsal decides and words the error.
 */
final class AppendProof {
    /** Safely below the 2,704 bytes of an entry in a B-tree. */
    private static final int INDEXED_BYTES = 2000;

    /** Foreign keys and deferrable constraints count among the triggers. */
    private static final String IS_PLAIN = """
            (SELECT relkind = 'r' AND NOT (relhastriggers OR relhasrules OR relrowsecurity OR relispartition)
             FROM pg_class WHERE oid = %1$d)
            AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = %1$d AND attgenerated <> '')
            AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = %1$d
              AND (indexprs IS NOT NULL OR indpred IS NOT NULL OR indisexclusion))""";

    /** Each column of each index, and whether the index compares it as = does. */
    private static final String INDEXED = """
            SELECT indexrelid, attname, indisunique::int,
              (amname = 'btree' AND opcdefault AND indcollation[k] = attcollation)::int
            FROM pg_index CROSS JOIN generate_series(0, indnatts - 1) k
              JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[k]
              LEFT JOIN pg_opclass c ON c.oid = indclass[k] LEFT JOIN pg_am a ON a.oid = opcmethod
            WHERE indrelid = %d""";

    private static final String CHECKS = """
            SELECT pg_get_expr(conbin, conrelid), attname FROM pg_constraint LEFT JOIN LATERAL unnest(conkey) k ON true
              LEFT JOIN pg_attribute ON attrelid = conrelid AND attnum = k
            WHERE conrelid = %d AND contype = 'c'""";

    private final PostgresServer server;

    AppendProof(PostgresServer server) {
        this.server = server;
    }

    /** Writes one row of each table, which the caller rolls back, to try the defaults of the other columns. */
    boolean holdsFor(List<Load> loads) throws SQLException {
        Set<Long> tables = new HashSet<>();
        for (Load load : loads) {
            long table = server.number("SELECT " + PostgresServer.literal(load.table()) + "::regclass::oid");
            if (!(load.appends() || server.hasCreated(load))
                    || !tables.add(table)
                    || !server.holds(IS_PLAIN.formatted(table))
                    || !holdsFor(load, table)) {
                return false;
            }
        }
        for (Load load : loads) {
            if (!load.change().writesAllRows()) { // the proof's counts were not compared with the receipts
                load.requireAllRows();
            }
            server.run(load.insert(load.source()) + " LIMIT 1");
        }
        return true;
    }

    private boolean holdsFor(Load load, long table) throws SQLException {
        Set<String> written = load.types().keySet();
        Set<String> demands = new HashSet<>(Set.of("true"));
        for (List<String> row :
                server.rows("SELECT attname FROM pg_attribute WHERE attnotnull AND attrelid = " + table)) {
            if (written.contains(row.get(0))) {
                demands.add(server.quoted(row.get(0)) + " IS NOT NULL");
            }
        }
        for (List<String> check : server.rows(CHECKS.formatted(table))) {
            if (!written.contains(check.get(1))) {
                return false;
            }
            demands.add("(" + check.get(0) + ") IS NOT FALSE");
        }
        Map<String, List<String>> indexes = new LinkedHashMap<>();
        Set<List<String>> unique = new HashSet<>();
        List<List<String>> indexed = server.rows(INDEXED.formatted(table));
        for (List<String> column : indexed) {
            if (!"1".equals(column.get(3)) || (column.get(2).equals("1") && !written.contains(column.get(1)))) {
                return false;
            } else if (written.contains(column.get(1))) {
                indexes.computeIfAbsent(column.get(0), index -> new ArrayList<>())
                        .add(server.quoted(column.get(1)));
            }
        }
        indexed.stream()
                .filter(column -> column.get(2).equals("1"))
                .forEach(column -> unique.add(indexes.get(column.get(0))));
        for (List<String> columns : indexes.values()) {
            demands.add(Load.each(columns, column -> "COALESCE(pg_column_size(" + column + "), 0)", " + ") + " < "
                    + INDEXED_BYTES);
        }
        unique.forEach(key -> key.forEach(column -> demands.add(column + " IS NOT NULL")));
        StringBuilder counts = new StringBuilder("count(*) FILTER (WHERE " + String.join(" AND ", demands) + ")");
        unique.forEach(key -> counts.append(", count(DISTINCT (" + String.join(", ", key) + "))"));
        List<String> found =
                server.rows("SELECT " + counts + " FROM " + load.source()).get(0);
        if (!found.stream().allMatch(Long.toString(load.rows())::equals)) {
            return false;
        }
        for (List<String> key : unique) {
            if (meetsOldRow(load, key)) {
                return false;
            }
        }
        return true;
    }

    private boolean meetsOldRow(Load load, List<String> key) throws SQLException {
        if (!server.holds("EXISTS (SELECT FROM " + load.table() + ")")) {
            return false;
        }
        server.run("ANALYZE " + server.staging(load.stagingName()));
        String same = Load.each(key, column -> "rondo_old." + column + " = rondo_new." + column, " AND ");
        return server.number(
                        "SELECT count(*) FROM " + load.source() + " JOIN " + load.table() + " AS rondo_old ON " + same)
                > 0;
    }
}
