package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.nio.file.Path;

/** What an engine gives the steps of an attempt that work on batches. All methods are called on the task's thread. */
public interface BatchHost {
    /** Takes encoded records. The views are valid during the call. */
    interface Visitor {
        void accept(ByteView key, ByteView value) throws Exception;
    }

    /** Makes a table that attempts share. */
    interface Load<T> {
        T call(ParallelWork work) throws Exception;
    }

    /** The attempt's one cursor. */
    Cursor cursor();

    /** Keeps the cursor's position for the report of a failure, which a mapper may catch and go on. */
    default void failed() {}

    /** Names the key at which a join has failed, for the message. */
    default void failedAt(Object key) {}

    /** The failure to report for a record that could not be encoded. */
    default Throwable unwritable(Object key, Object value, Throwable e) {
        return e;
    }

    /** Throws if the attempt was cancelled. */
    default void progress() {}

    /** An existing directory for temporary files. */
    Path scratch() throws IOException;

    /** Counts a temporary file that was written because a table was full. */
    default void spilled(long bytes) {}

    /** Takes memory for a table until the attempt ends. */
    default void reserve(long bytes) {}

    /** Reads all partitions of a shuffle, in an order that is the same for each attempt. */
    void readAll(Shuffle shuffle, Visitor visitor) throws Exception;

    /** The table of an operator, which one attempt of the process loads for all. */
    <T> T shared(int operator, Class<T> type, Load<T> load) throws Exception;

    /**
     * Corrects the counters of a shuffle whose emitter has been given chunks or folded records.
     *
     * @param offered how many more records than these the steps before have left
     * @param travelling how many more records the map output holds than it seems to
     */
    default void sent(Shuffle shuffle, long offered, long travelling) {}

    /** Says that a table has been emptied into a sorted shuffle, and more will follow. Its keys are best sorted alone. */
    default void endRun(Shuffle shuffle) {}

    /** Gives the counts of a task whose input is chunks. A join has no groups. */
    default void received(long records, long groups) {}
}
