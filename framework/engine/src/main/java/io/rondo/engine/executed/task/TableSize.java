package io.rondo.engine.executed.task;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.shuffle.BroadcastTable;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.plan.bytes.ByteOutput;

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
            bytes += length(key, format.keys()) + length(value, format.values()) + BroadcastTable.RECORD_OVERHEAD;
        }
    }

    /** An engine may pass the bytes of a string as a view. */
    private long length(Object object, Codec<Object> codec) {
        if (object instanceof ByteView view) {
            return view.length;
        }
        record.position = 0;
        codec.write(object, record);
        return record.position;
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) {
        out.emit(new byte[0], (double) bytes);
    }
}
