package io.rondo.jdbc.write;

import java.sql.SQLException;

/** Rows that wait to be sent to a staging table. No transaction stays open between batches. */
public interface Batch {
    /** @param values what {@link Server#encoder} has made, or nulls; the array may be used again */
    void add(long attempt, Object[] values);

    /** Adds a row without making objects of its values. Adds nothing if it returns false or throws. */
    default boolean add(long attempt, ColumnValues[] columns, int row) {
        return false;
    }

    boolean isFull();

    /**
     * Commits the rows, all at once or in order.
     *
     * @param arrived how many of them an interrupted call has committed
     * @return how many rows the database says it has added
     */
    long send(Server server, int arrived) throws SQLException;

    void clear();
}
