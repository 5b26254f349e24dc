package io.rondo.plan.operator;

import io.rondo.api.Emitter;
import io.rondo.plan.batch.Column;
import io.rondo.plan.loop.Shape;
import io.rondo.plan.stage.Shuffle;
import io.rondo.plan.table.Scatter;
import io.rondo.plan.table.Schema;
import java.io.IOException;

/** Gives rows to a shuffle that is {@linkplain Shuffle#inChunks in chunks}, each chunk as one record. */
final class ChunkEmitter {
    private final Scatter scatter;
    private final Emitter<Object, Object> out;
    private long chunks;

    ChunkEmitter(Shape keys, Schema schema, Shuffle shuffle, Emitter<Object, Object> out) {
        this.scatter = Scatter.ofShuffle(keys, schema, shuffle.partitions() * shuffle.buckets());
        this.out = out;
    }

    void emit(Column[] columns, int rows) throws IOException {
        scatter.write(columns, rows, (bucket, chunk) -> {
            out.emit(bucket, chunk);
            chunks++;
        });
    }

    long tableBytes() {
        return scatter.tableBytes();
    }

    long chunks() {
        return chunks;
    }
}
