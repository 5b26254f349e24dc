package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Shuffle;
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
