package io.rondo.api.format;

import io.rondo.api.codec.ByteView;

/**
 * Lines as views, keyed by their byte offset.
 *
 * @deprecated use {@link io.rondo.api.Text#byteLines}
 */
@Deprecated
public final class ByteLines extends ForwardingInput<Long, ByteView> {
    public ByteLines() {
        super(new io.rondo.plan.format.ByteLines());
    }
}
