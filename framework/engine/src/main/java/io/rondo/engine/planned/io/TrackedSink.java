package io.rondo.engine.planned.io;

import io.rondo.api.io.Destination;
import io.rondo.engine.planned.runs.Evidence.Fate;
import java.util.List;
import java.util.Optional;

/** A sink into a table, whose state a position notes in order to tell when rows that were delivered have gone. */
public interface TrackedSink {
    /** What a job's rows do to those that are there. */
    enum Effect {
        /** A row that comes twice counts twice. */
        ADDS,
        /** A row that comes twice counts once, and a job without rows changes nothing. */
        UPSERTS,
        /** Even a job without rows may remove old ones. */
        REPLACES
    }

    enum Finding {
        INTACT,
        DROPPED,
        EMPTIED,
        ROLLED_BACK,
        /** Its database shows no commit since before the last run, which may also be one that only moved the position. */
        RESTORED,
        /** The job adds a column, in which the old rows will have no value. */
        LACKS_COLUMNS
    }

    /**
     * @param text for the next run; without secrets
     * @param outdated whether a mirror has to be created or altered
     * @param hasRows empty if the table cannot be read
     */
    record State(String text, Finding finding, boolean outdated, Optional<Boolean> hasRows) {}

    /** A sink of the API, which keeps these methods from its users. */
    interface Facade {
        TrackedSink tracked();
    }

    static Optional<TrackedSink> of(Destination<?, ?> destination) {
        if (destination instanceof Facade facade) {
            return Optional.of(facade.tracked());
        }
        return destination instanceof TrackedSink table ? Optional.of(table) : Optional.empty();
    }

    /** Names the table, whatever record is written to it. */
    String target();

    Effect effect();

    /** False if the job replaces all rows of the table. */
    default boolean keepsRows() {
        return true;
    }

    /** Whether the table is known to have rows that the job removes even if it writes none. For a sink that replaces. */
    default boolean hasRowsToReplace() throws Exception {
        return false;
    }

    /** Present if the job replaces the partitions to which it writes, and keeps the others. */
    default Optional<Partitions> replacedPartitions() {
        return Optional.empty();
    }

    /** The names of the columns that the job writes. */
    List<String> writtenColumns();

    /** Those by which it upserts; none if it only deletes. */
    List<String> keyColumns();

    /** Whether the program has declared the table a copy of its source. */
    boolean mirrors();

    /** How many rows the table is known to have, at the least. For a mirror. */
    default long size() throws Exception {
        return 0;
    }

    /**
     * Looks at the table, and changes nothing.
     *
     * @param earlier the text from before the last committed run, if that has noted one
     */
    State inspect(Optional<String> earlier) throws Exception;

    /**
     * What {@link #since} needs, on one line. Called after a job has published, and before it cleans up. Empty if it has left no rows.
     *
     * @param group as for {@link #ledger}
     */
    default String mark(List<TrackedSink> group, String job) throws Exception {
        return "";
    }

    /** What has become of the rows of a job. Without a mark, it only tells whether the table is gone. */
    default Fate since(String mark) throws Exception {
        return Fate.INTACT;
    }

    /** Tells the table from the others of its ledger, however the server is addressed. */
    default String nameInLedger() {
        return target();
    }

    /**
     * The ledger of this table and of those that share its committer. Empty if the database or the table is missing.
     *
     * @param group all those tables
     * @param create whether to create what the job's reservation would create
     */
    default Optional<RunLedger> ledger(List<TrackedSink> group, boolean create) throws Exception {
        return Optional.empty();
    }
}
