package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;

/** Gives rows to a shuffle that is {@linkplain Shuffle#inChunks hashed}, each chunk under the number of its bucket. */
final class ChunkEmitter {
    private final Scatter scatter;
    private final Emitter<Object, Object> out;

    ChunkEmitter(Shape keys, Schema schema, Shuffle shuffle, Emitter<Object, Object> out) {
        this.scatter = Scatter.ofShuffle(keys, schema, shuffle.partitions() * shuffle.buckets());
        this.out = out;
    }

    void emit(Column[] columns, int rows) throws IOException {
        scatter.write(columns, rows, out::emit);
    }

    long tableBytes() {
        return scatter.tableBytes();
    }
}
