package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;

/** Gives rows to a shuffle that is {@linkplain Shuffle#inChunks hashed}, each chunk under the number of its bucket. */
final class ChunkEmitter {
    /** Batches are collected until each bucket has this many rows on average, or all rows have this weight. */
    private static final int ROWS_PER_BUCKET = 256;

    private static final long MAX_WEIGHT = 12 << 20;

    private final Schema schema;
    private final Chunks chunks;
    private final Scatter scatter;
    private final Emitter<Object, Object> out;
    private final ColumnBuffer waiting;
    private final int maxRows;
    private long weight;

    ChunkEmitter(Shape keys, Schema schema, Shuffle shuffle, Emitter<Object, Object> out) {
        int buckets = shuffle.partitions() * shuffle.buckets();
        this.schema = schema;
        this.chunks = new Chunks(schema);
        this.scatter = Scatter.ofShuffle(keys, schema, buckets);
        if (shuffle.spreadsNulls()) {
            scatter.spreadNullKeys();
        }
        this.out = out;
        this.waiting = new ColumnBuffer(schema.width(), Column.BATCH_ROWS);
        this.maxRows = ROWS_PER_BUCKET * buckets;
    }

    /** Takes the listed rows of a batch, and may replace the elements of its array. */
    void add(Column[] batch, int[] rows, int count) throws IOException {
        chunks.packTexts(batch, rows, count);
        waiting.append(batch, rows, count);
        weight += schema.weigh(waiting.columns(), waiting.size() - count, waiting.size());
        if (waiting.size() >= maxRows || weight >= MAX_WEIGHT) {
            flush();
        }
    }

    /** Sends the batches that wait. */
    void flush() throws IOException {
        scatter.write(waiting.columns(), waiting.size(), out::emit);
        waiting.clear();
        weight = 0;
    }

    /** Sends those, and then the rows of a table. */
    void emit(Column[] table, int rows) throws IOException {
        flush();
        scatter.write(table, rows, out::emit);
    }

    long tableBytes() {
        return scatter.tableBytes();
    }
}
