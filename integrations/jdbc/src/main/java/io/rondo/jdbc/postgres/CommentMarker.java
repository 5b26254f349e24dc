package io.rondo.jdbc.postgres;

import io.rondo.jdbc.write.Branch;
import io.rondo.jdbc.write.Marker;
import io.rondo.jdbc.write.TableMarker;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/**
 * A marker in PostgreSQL's catalog: the comments on the columns of an empty view. They are as durable and transactional
 * as rows, but logical replication does not send them. A row of a table that a subscriber lacks would stop it.
 */
final class CommentMarker extends Marker {
    private static final String OF_JOB = "marker of the job ";
    private static final long WEEK_SECONDS = 7 * 24 * 3600;
    private static final String NOW = "extract(epoch FROM now())::bigint";

    static final String UNENDED = of(Field.ENDED) + " IS NULL AND " + of(Field.STATE) + " <> '" + NOTE + "'";
    static final String EARLIER = earlier(of(Field.STATE), of(Field.RECEIPTS));

    private final PostgresServer server;
    private final List<String> targets;

    /** The SQL that names it. */
    private final String view;

    CommentMarker(PostgresServer server, List<String> targets, String id, String job) throws SQLException {
        super(id, job);
        this.server = server;
        this.targets = targets;
        List<List<String>> found = server.rows("SELECT oid::regclass FROM pg_class WHERE relname = '" + id
                + "_commit' AND " + server.schemas.isAtHand(targets) + " ORDER BY pg_table_is_visible(oid) DESC");
        this.view = found.isEmpty()
                ? server.schemas.inHome(id + "_commit", targets)
                : found.get(0).get(0);
    }

    @Override
    public void createStore() {}

    @Override
    public void lock() throws SQLException {
        server.run("SELECT pg_advisory_xact_lock(" + Branch.FORMAT + ", hashtext('" + id + "_commit'))");
        if (get(Field.STATE) == null) {
            server.run("CREATE OR REPLACE VIEW " + view
                    + " AS SELECT 0 AS state, 0 AS latest_call, 0 AS receipts, 0 AS ended WHERE false");
            server.revokeGrants(view, "true");
            server.run("COMMENT ON VIEW " + view + " IS " + PostgresServer.literal(OF_JOB + job));
            setState(OPEN);
        }
    }

    @Override
    public String get(Field field) throws SQLException {
        return server.session
                .texts("SELECT col_description(to_regclass(?), ?)", view, field.ordinal() + 1)
                .get(0);
    }

    private String statement(Field field, String value) {
        return "COMMENT ON COLUMN " + view + "." + field.name().toLowerCase(Locale.ROOT) + " IS "
                + PostgresServer.literal(value);
    }

    @Override
    public void setState(String state) throws SQLException {
        server.run(statementFor(state));
    }

    @Override
    public void setLatestCall(long call) throws SQLException {
        server.run(statement(Field.LATEST_CALL, Long.toString(call)));
    }

    @Override
    public void setReceipts(List<String> lines) throws SQLException {
        server.run(statement(Field.RECEIPTS, String.join("\n", lines)));
    }

    @Override
    public void end() throws SQLException {
        setReceipts(List.of());
        server.run(statement(Field.ENDED, Long.toString(server.number("SELECT " + NOW))));
    }

    @Override
    public void removeOld() throws SQLException {
        String ended = " FROM pg_class WHERE relkind = 'v' AND relname ~ '^rondo_[0-9a-f]{32}_commit$' AND "
                + server.schemas.isAtHand(targets) + " AND pg_has_role(relowner, 'USAGE') AND " + of(Field.ENDED)
                + " IS NOT NULL";
        String newestEarlier =
                "SELECT oid" + ended + " AND " + EARLIER + " ORDER BY " + of(Field.ENDED) + " DESC, oid LIMIT 1";
        List<List<String>> views = server.rows("SELECT oid::regclass, " + of(Field.ENDED) + ", " + NOW + ended
                + " AND oid NOT IN (" + newestEarlier + ")");
        for (List<String> old : views) {
            if (Long.parseLong(old.get(1)) < Long.parseLong(old.get(2)) - WEEK_SECONDS) {
                server.run("DROP VIEW IF EXISTS " + old.get(0));
            }
        }
    }

    @Override
    public String statementFor(String state) {
        return statement(Field.STATE, state);
    }

    /** Only its owner can drop a view. */
    @Override
    public void remove() throws SQLException {
        if (server.holds("EXISTS (SELECT FROM pg_class WHERE oid = to_regclass(" + PostgresServer.literal(view)
                + ") AND pg_has_role(relowner, 'USAGE'))")) {
            server.run("DROP VIEW IF EXISTS " + view);
        }
    }

    /** As {@link TableMarker#jobs}. */
    static List<String> jobs(PostgresServer server, List<String> targets, String prefix) throws SQLException {
        return server.session.texts(
                "SELECT substr(description, ?) FROM pg_description JOIN pg_class ON oid = objoid WHERE classoid = 'pg_class'::regclass"
                        + " AND objsubid = 0 AND description LIKE ? AND " + server.schemas.isAtHand(targets),
                OF_JOB.length() + 1,
                OF_JOB + prefix + "%");
    }

    /** The id and the job of each marker that meets a condition. */
    static List<List<String>> where(String condition, PostgresServer server, List<String> targets) throws SQLException {
        return server.rows("SELECT replace(relname, '_commit', ''), substr(obj_description(oid, 'pg_class'), "
                + (OF_JOB.length() + 1)
                + ") FROM pg_class WHERE relkind = 'v' AND " + server.schemas.isAtHand(targets)
                + " AND obj_description(oid, 'pg_class') LIKE '" + OF_JOB + "%' AND " + condition);
    }

    private static String of(Field field) {
        return "col_description(oid, " + (field.ordinal() + 1) + ")";
    }
}
