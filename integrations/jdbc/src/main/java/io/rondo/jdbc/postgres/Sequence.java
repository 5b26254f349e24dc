package io.rondo.jdbc.postgres;

import io.rondo.jdbc.write.Server;
import java.sql.SQLException;
import java.util.List;

/**
 * A sequence of PostgreSQL that numbers a column.
 *
 * @param column its bare name
 * @param sql the SQL that names the sequence
 */
record Sequence(String column, String sql, long increment, long min, long max) {
    /** A query for the sequence that this user can advance for a row of {@code pg_attribute} with its {@code pg_attrdef}. */
    static final String OF_COLUMN = """
            SELECT s.* FROM pg_sequence s JOIN pg_class q ON q.oid = seqrelid WHERE seqrelid IN (
                SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND refclassid = classid
                  AND refobjid = attrelid AND refobjsubid = attnum AND deptype = 'i'
                UNION ALL SELECT refobjid FROM pg_depend WHERE classid = 'pg_attrdef'::regclass AND objid = pg_attrdef.oid
                  AND pg_get_expr(adbin, adrelid) = format('nextval(%L::regclass)', refobjid::regclass))
              AND atttypid = ANY ('{int2,int4,int8,numeric}'::regtype[]) AND NOT seqcycle
              AND has_schema_privilege(q.relnamespace, 'USAGE')
              AND has_sequence_privilege(seqrelid, 'SELECT') AND has_sequence_privilege(seqrelid, 'UPDATE')""";

    static List<Sequence> of(Server server, String table) throws SQLException {
        return server.session.query(
                row -> new Sequence(row.getString(1), row.getString(2), row.getLong(3), row.getLong(4), row.getLong(5)),
                "SELECT attname, seqrelid::regclass, seqincrement, seqmin, seqmax FROM pg_attribute"
                        + " LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum, LATERAL (" + OF_COLUMN
                        + ") s WHERE attrelid = to_regclass(?) AND NOT attisdropped",
                table);
    }

    /**
     * Moves only forward, so it can be repeated, and in whole increments, since writers may share a range by their offsets.
     * A value at the sequence's end or beyond it does not count, as no insert would get a number after it.
     *
     * @param rows an item of FROM
     */
    void advancePast(Server server, String rows) throws SQLException {
        String value = server.quoted(column);
        String furthest = increment > 0
                ? "max(" + value + ") FILTER (WHERE " + value + " < " + max + ")"
                : "min(" + value + ") FILTER (WHERE " + value + " > " + min + ")";
        // The inner query has found the furthest value before the outer one looks at the sequence.
        server.run("SELECT (SELECT setval(" + PostgresServer.literal(sql) + ", (taken - mod(taken - last_value, "
                + increment
                + "))::bigint) FROM " + sql + " WHERE sign(" + increment + ") * (taken - last_value) >= is_called::int)"
                + " FROM (SELECT " + furthest + "::numeric AS taken FROM " + rows + ") AS rondo_furthest");
    }
}
