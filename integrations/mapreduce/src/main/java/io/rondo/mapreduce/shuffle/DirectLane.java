package io.rondo.mapreduce.shuffle;

import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;

/** Sends each record as it comes. */
final class DirectLane<K, V> implements Lane<K, V> {
    private final RecordEncoder<K, V> encoder;
    private final Sender sender;
    private final ByteOutput record = new ByteOutput(256);

    DirectLane(RecordEncoder<K, V> encoder, Sender sender) {
        this.encoder = encoder;
        this.sender = sender;
    }

    @Override
    public void add(K key, V value, int partition) throws IOException {
        record.position = 0;
        encoder.writeKey(key, record);
        int keyLength = record.position;
        encoder.writeValue(value, record);
        sender.send(partition, record.bytes, 0, keyLength, keyLength, record.position - keyLength);
    }

    @Override
    public long serializedBytes() {
        return encoder.serializedBytes();
    }
}
