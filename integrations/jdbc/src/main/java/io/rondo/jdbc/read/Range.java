package io.rondo.jdbc.read;

import java.util.List;
import java.util.Optional;

/**
 * The rows that one task reads.
 *
 * @param number its place among the ranges of its source
 * @param rows about how many there are
 * @param snapshot what to read them in, as {@link JobSnapshots#forSplits} names it
 */
public record Range(int number, Clause where, long rows, Order order, String snapshot, Optional<Edges> edges) {
    /** The assumed size of a row. */
    public static final long ROW_BYTES = 100;

    /**
     * @param key its expressions; none if the rows come in the database's order
     * @param unique whether the key is known to be
     * @param whole whether its values are the records' keys
     */
    public record Order(List<String> key, boolean unique, boolean whole) {}

    /**
     * Which rows count among those that have the first or the last value of an increment.
     *
     * @param identity the columns of which rows have their {@link RowHash}
     * @param seen the rows with the first value that an earlier run has read
     * @param taken the rows with the last value that this run reads; later ones are left to the next
     */
    public record Edges(List<String> identity, Clause first, List<Long> seen, Clause last, List<Long> taken) {}

    @Override
    public String toString() {
        return number + (where.equals(Clause.ALWAYS) ? "" : " where " + where);
    }
}
