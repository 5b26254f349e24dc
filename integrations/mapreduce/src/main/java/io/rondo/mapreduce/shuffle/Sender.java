package io.rondo.mapreduce.shuffle;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.EncodedOrder;
import io.rondo.engine.data.shuffle.RawKey;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives encoded records to the engine's sort, one at a time. Thread-safe. */
final class Sender {
    private final Emitter<RawKey, ByteView> out;
    private final RawKey key = new RawKey();
    private final ByteView value = new ByteView();
    private final Supplier<Optional<EncodedOrder>> order;
    private long records;

    Sender(Emitter<RawKey, ByteView> out, Supplier<Optional<EncodedOrder>> order) {
        this.order = order;
        this.out = out;
    }

    synchronized void send(int partition, byte[] bytes, int keyAt, int keyLength, int valueAt, int valueLength) {
        if (++records == 2) {
            // The engine may sort only after Hadoop's attempt, when a comparator could no longer load its cached files.
            order.get().ifPresent(keys -> keys.compare(bytes, keyAt, keyLength, bytes, keyAt, keyLength));
        }
        key.partition = partition;
        key.bytes.set(bytes, keyAt, keyLength);
        out.emit(key, value.set(bytes, valueAt, valueLength));
    }
}
