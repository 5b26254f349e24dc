package io.rondo.engine.planned.io;

import io.rondo.api.io.Increment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * An incremental source that holds the present state of its rows, as a table of a database does. Its position notes its
 * columns, and reading it from the start gives each row once.
 */
public interface TrackedSource {
    /** @param read whether the record has a component for it */
    record Column(String name, String type, boolean read) {}

    /** @param asRead whether the job's tasks will see no other rows than those that were counted */
    record Size(long rows, boolean asRead) {}

    /** The columns as they are now, in their order. Waits for a migration that is under way. */
    List<Column> columns() throws Exception;

    /** Whether the components with these names hold its primary key. */
    boolean isUnique(List<String> names) throws Exception;

    /** Counts all rows, if the components with these names are its primary key. Called after this run's rows are cut. */
    Optional<Size> sizeByKey(List<String> names) throws Exception;

    /** Whether the record has a component for a column of this name, which none of the present columns fills. */
    boolean misses(String column, List<Column> present);

    /**
     * Fixes where this run ends, and returns the call that cuts the rows up to there. All sources of a job fix their ends
     * before the first is cut, so that they can share a snapshot.
     *
     * @param repeatable whether a row may be given again in a later run
     */
    Callable<? extends Increment<?>> fixEnd(Optional<String> position, long length, boolean repeatable)
            throws Exception;
}
