package io.rondo.engine.executed.operator;

import java.io.Closeable;
import java.io.IOException;

/**
 * A node of the physical plan as one attempt runs it. Rows are pushed: an operator is a {@code BatchOperator} or an
 * {@code ObjectOperator}, and gives its results to consumers that it gets when it is made. For the task's thread.
 *
 * <pre>
 * call         order             when
 * constructor  consumers first   no row may be passed on yet
 * open         producers first   counters and lookups work from here on
 * rows                           any number of times
 * finish       producers first   after the last row; not after a failure
 * close        producers first   always, even if the operator was never opened
 * </pre>
 */
public interface Operator extends Closeable {
    default void open() throws Exception {}

    /** Passes on all that the operator still holds. */
    default void finish() throws Exception {}

    /** Ends commands and threads, and deletes temporary files. */
    @Override
    default void close() throws IOException {}
}
