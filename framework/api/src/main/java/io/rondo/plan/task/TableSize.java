package io.rondo.plan.task;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.graph.ShuffleFormat;
import io.rondo.plan.shuffle.BroadcastTable;

/** Measures what a task's records would take in a {@link BroadcastTable}. It stops when they are too many for one. */
final class TableSize implements Mapper<Object, Object, Object, Object> {
    private final ShuffleFormat format;
    private final long limit;
    private final ByteOutput record = new ByteOutput(64);
    private long bytes;

    TableSize(ShuffleFormat format, long limit) {
        this.format = format;
        this.limit = limit;
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) {
        if (bytes <= limit) {
            record.position = 0;
            format.keys().write(key, record);
            format.values().write(value, record);
            bytes += record.position + BroadcastTable.RECORD_OVERHEAD;
        }
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) {
        out.emit(new byte[0], (double) bytes);
    }
}
