package io.rondo.mapreduce.shuffle;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.plan.shuffle.RawKey;

/** Gives encoded records to the engine's sort, one at a time. Thread-safe. */
final class Sender {
    private final Emitter<RawKey, ByteView> out;
    private final RawKey key = new RawKey();
    private final ByteView value = new ByteView();

    Sender(Emitter<RawKey, ByteView> out) {
        this.out = out;
    }

    synchronized void send(int partition, byte[] bytes, int keyAt, int keyLength, int valueAt, int valueLength) {
        key.partition = partition;
        key.bytes.set(bytes, keyAt, keyLength);
        out.emit(key, value.set(bytes, valueAt, valueLength));
    }
}
