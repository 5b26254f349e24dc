package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;

/** The codec of {@code Void}: null, encoded as no bytes. */
record NothingCodec() implements Codec<Void> {
    @Override
    public void write(Void value, ByteOutput out) {
        // null is the only value, so no bytes are needed
    }

    @Override
    public Void read(ByteInput in) {
        return null;
    }

    @Override
    public boolean ordered() {
        return true;
    }

    @Override
    public String name() {
        return "void";
    }

    @Override
    public int fixedLength() {
        return 0;
    }
}
