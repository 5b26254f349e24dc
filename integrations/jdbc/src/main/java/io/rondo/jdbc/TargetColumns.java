package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Sink;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Tables.Changes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Tells a copy which types the tables of its target ask for, and how its sinks will change them. */
record TargetColumns(Database database) {
    private static final String POSTGRES_DENIES = "42501";
    private static final int MARIADB_DENIES = 1142;

    /** Only the server knows how its locale writes money, so such a column gives no type. */
    Schema typesOf(String sql) throws Exception {
        try (Session session = TableSource.connectToExisting(database)) {
            Relation table = new Relation(session, sql);
            if (session.dialect() == Dialect.SQLITE) {
                return SqliteShapes.observed(table);
            }
            Schema all = ColumnShapes.of(table);
            List<String> typed = new ArrayList<>(all.names());
            if (session.dialect() == Dialect.POSTGRES) {
                typed.removeAll(session.texts(
                        "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(?) AND atttypid = 'money'::regtype",
                        sql));
            }
            return all.select(typed);
        } catch (SQLException e) {
            if (POSTGRES_DENIES.equals(e.getSQLState()) || e.getErrorCode() == MARIADB_DENIES) {
                return Schema
                        .EMPTY; // a user may add rows without the right to read any, and the sink checks each value
            }
            throw e;
        }
    }

    List<Changes> changesBy(List<Sink<Object, Row>> sinks) throws Exception {
        List<Changes> all = new ArrayList<>();
        try (Session session = TableSource.connectToExisting(database);
                Server server = Server.on(session, database.url(), "", "")) {
            for (Sink<Object, Row> sink : sinks) {
                try {
                    all.add(((TableSink<?>) sink).staging("").migration(server).changes());
                } catch (IllegalPlan reportedByTheJob) {
                    all.add(new Changes(List.of(), List.of()));
                }
            }
        }
        return all;
    }
}
