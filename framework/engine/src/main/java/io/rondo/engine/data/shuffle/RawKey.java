package io.rondo.engine.data.shuffle;

import io.rondo.api.codec.ByteView;

/** A key that its sender has encoded, with the partition that the sender has chosen. It may be used again. */
public final class RawKey {
    public final ByteView bytes = new ByteView();
    public int partition;
}
