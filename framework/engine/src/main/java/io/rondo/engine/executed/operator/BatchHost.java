package io.rondo.engine.executed.operator;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The part of a {@link TaskHost} that tables, and the steps that work on batches, need. All methods are called on the task's thread. */
public interface BatchHost {

    /** Makes a table that attempts share. */
    interface Load<T> {
        T call(ParallelWork work) throws Exception;
    }

    /** The attempt's one cursor. */
    Cursor cursor();

    /** Keeps the cursor's position for the report of a failure, which a mapper may catch and go on. */
    default void failed() {}

    /** Names the key at which a step has failed, for the message. The task's input may be some records further. */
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

    /** Takes memory until the attempt ends. */
    default void reserve(long bytes) {}

    /** Takes the least memory of one more sort until the attempt ends, and returns what that sort may use. */
    DataSettings sortSettings();

    /** Charges the table of a shuffle, which attempts share, before it is loaded and again when its size is known. */
    default void pinTable(Shuffle shuffle, long bytes) {}

    /** The segments of all partitions of a shuffle, in an order that is the same for each attempt. */
    List<SegmentSource> allSegments(Shuffle shuffle) throws Exception;

    /** The table of an operator, which one attempt of the process loads for all. */
    <T> T shared(int operator, Class<T> type, Load<T> load) throws Exception;

    /** Counts records that the steps have left for a shuffle, and that have passed no guarded emitter. */
    default void sent(long records) {}

    /** Counts groups that a table has found in chunks. */
    default void grouped(long groups) {}
}
