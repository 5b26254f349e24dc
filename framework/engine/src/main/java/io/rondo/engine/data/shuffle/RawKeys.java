package io.rondo.engine.data.shuffle;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.EncodedOrder;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The keys of a shuffle whose senders encode and partition the records, and whose receivers get a {@link RawPartition}.
 *
 * @param orders asked whenever keys are about to be sorted or merged; empty for the order of their bytes
 */
public record RawKeys(Supplier<Optional<EncodedOrder>> orders) implements Codec<RawKey> {
    @Override
    public void write(RawKey key, ByteOutput out) {
        out.write(key.bytes.bytes, key.bytes.offset, key.bytes.length);
    }

    @Override
    public RawKey read(ByteInput in) {
        RawKey key = new RawKey();
        key.bytes.set(in.bytes, in.position, in.limit - in.position);
        in.position = in.limit;
        return key;
    }

    @Override
    public Optional<EncodedOrder> order() {
        return orders.get();
    }

    @Override
    public String name() {
        return "raw";
    }
}
