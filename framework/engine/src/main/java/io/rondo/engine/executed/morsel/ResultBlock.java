package io.rondo.engine.executed.morsel;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** Some results of a morsel, in their order: each as objects, or as the encodings of its key and value. */
final class ResultBlock {
    /** What a result takes in the arrays. */
    private static final int ENTRY_BYTES = 20;

    private static final int NOT_ENCODED = -1;

    /** For each result: its row of the morsel, the end of its key in {@link #encoded}, and the end of its value. */
    private int[] entries;

    private final List<Object> objects = new ArrayList<>();
    private final ByteOutput encoded;
    private long objectBytes;
    private int size;

    /** Stands in the place of a key that goes to a named output. */
    record Named(String output, Object key) {}

    /** Stands in the place of a key where a step has only asked for a named output. */
    record Opened(String output) {}

    /** @param before the thread's last block, by which this one is sized; null for its first */
    ResultBlock(ResultBlock before) {
        entries = new int[3 * (before == null ? 16 : before.size + before.size / 8 + 1)];
        encoded = new ByteOutput(
                before == null ? 0 : Math.min(before.encoded.position, ResultWriter.BLOCK_BYTES) / 8 * 9);
    }

    int size() {
        return size;
    }

    long bytes() {
        return (long) ENTRY_BYTES * size + encoded.position + objectBytes;
    }

    void addObjects(int row, Object key, Object value, long bytes) {
        objects.add(key);
        objects.add(value);
        objectBytes += bytes;
        addEntry(row, NOT_ENCODED);
    }

    /** If a codec throws, nothing is added. */
    void addEncoded(int row, Object key, Object value, ShuffleFormat format) {
        format.keys().write(key, encoded);
        int endOfKey = encoded.position;
        format.values().write(value, encoded);
        addEntry(row, endOfKey);
    }

    private void addEntry(int row, int endOfKey) {
        int at = 3 * size;
        if (at == entries.length) {
            entries = Arrays.copyOf(entries, 2 * at);
        }
        entries[at] = row;
        entries[at + 1] = endOfKey;
        entries[at + 2] = encoded.position;
        size++;
    }

    /** Emits the results, each while the cursor stands at the row that gave it. */
    void replay(Morsels.Pipeline pipeline, Cursor cursor) {
        Iterator<Object> next = objects.iterator();
        for (int at = 0, start = 0; at < 3 * size; start = entries[at + 2], at += 3) {
            cursor.row = entries[at];
            if (entries[at + 1] != NOT_ENCODED) {
                pipeline.passOnEncoded(encoded.bytes, start, entries[at + 1], entries[at + 2]);
                continue;
            }
            Object key = next.next();
            Object value = next.next();
            if (key instanceof Named named) {
                pipeline.output(named.output()).emit(named.key(), value);
            } else if (key instanceof Opened opened) {
                pipeline.output(opened.output());
            } else {
                pipeline.passOn(key, value);
            }
        }
    }
}
