package io.rondo.jdbc.sqlite;

import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.TableSample;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The ends of the numbers by which a large table stores its rows. Any of them is found without a scan. */
record RowNumbers(Relation table, long first, long last) {
    /** A definition has that word if the table lacks the numbers, or a column hides them. */
    private static final String HAS_NUMBERS = """
            SELECT count(*) FROM sqlite_master
            WHERE type = 'table' AND name = ? COLLATE NOCASE AND rootpage > 0 AND sql NOT LIKE '%rowid%'""";

    private static final String ENDS = "SELECT (SELECT min(_rowid_) FROM %1$s), (SELECT max(_rowid_) FROM %1$s)";
    private static final int MIN_SPAN = 100_000;
    private static final int SAMPLED_ROWS = 4000;

    /** Empty for a small table, a view, and a table without such numbers. */
    static Optional<RowNumbers> of(Relation table) throws SQLException {
        if (!table.session().holds(HAS_NUMBERS, SqliteServer.bareName(table.sql()))) {
            return Optional.empty();
        }
        RowNumbers all = Clause.of(ENDS.formatted(table.sql()))
                .query(table.session(), row -> new RowNumbers(table, row.getLong(1), row.getLong(2)))
                .get(0);
        return all.step(MIN_SPAN) > 0 ? Optional.of(all) : Optional.empty();
    }

    private long step(int steps) {
        return Long.divideUnsigned(last - first, steps);
    }

    /** The step is a prime, so that numbers with a stride of their own are met in proportion. */
    TableSample sample() throws SQLException {
        long step = BigInteger.valueOf(step(SAMPLED_ROWS)).nextProbablePrime().longValue();
        Clause chosen = Clause.of("_rowid_ IN (WITH RECURSIVE rondo_steps (n) AS (SELECT " + first
                + " UNION ALL SELECT n + " + step + " FROM rondo_steps WHERE n <= " + (last - step)
                + ") SELECT n FROM rondo_steps)");
        return TableSample.counted(table, chosen, step);
    }

    /** Conditions of which each row meets exactly one. */
    List<Clause> parts(int count) {
        List<Clause> parts = new ArrayList<>();
        Clause after = Clause.ALWAYS;
        for (int part = 1; part < count; part++) {
            long bound = first + part * step(count);
            parts.add(after.and(Clause.of("_rowid_ <= " + bound)));
            after = Clause.of("_rowid_ > " + bound);
        }
        parts.add(after);
        return parts;
    }
}
