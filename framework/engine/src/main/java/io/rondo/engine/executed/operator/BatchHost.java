package io.rondo.engine.executed.operator;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * What tables, and the steps that work on batches, get from their attempt: memory, scratch files and the cursor. All methods are
 * called on the task's thread. None has a default, so that no host can forget to count memory.
 */
public interface BatchHost {

    /** Makes a table that attempts share. */
    interface Load<T> {
        T call(ParallelWork work) throws Exception;
    }

    /** The attempt's one cursor. */
    Cursor cursor();

    /** Keeps the cursor's position for the report of a failure, which a mapper may catch and go on. */
    void failed();

    /** Names the key at which a step has failed, for the message. The task's input may be some records further. */
    void failedAt(Object key);

    /** The failure to report for a record that could not be encoded. */
    Throwable unwritable(Object key, Object value, Throwable e);

    /** Throws if the attempt was cancelled. */
    void progress();

    /** An existing directory for temporary files. */
    Path scratch() throws IOException;

    /** Counts a temporary file that was written because a table was full. */
    void spilled(long bytes);

    /** Takes memory until the attempt ends. */
    void reserve(long bytes);

    /** Takes the least memory of one more sort until the attempt ends, and returns what that sort may use. */
    DataSettings sortSettings();

    /** Charges the table of a shuffle, which attempts share, before it is loaded and again when its size is known. */
    void pinTable(Shuffle shuffle, long bytes);

    /** The segments of all partitions of a shuffle, in an order that is the same for each attempt. */
    List<SegmentSource> allSegments(Shuffle shuffle) throws Exception;

    /** The table of an operator, which one attempt of the process loads for all. */
    <T> T shared(int operator, Class<T> type, Load<T> load) throws Exception;

    /** Counts records that the steps have left for a shuffle, and that have passed no guarded emitter. */
    void sent(long records);

    /** Counts groups that a table has found in chunks. */
    void grouped(long groups);
}
