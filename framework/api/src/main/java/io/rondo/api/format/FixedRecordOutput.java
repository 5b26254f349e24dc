package io.rondo.api.format;

import io.rondo.api.codec.ByteView;

/**
 * Writes the bytes of keys and values.
 *
 * @deprecated use {@link io.rondo.api.Records#output}
 */
@Deprecated
public final class FixedRecordOutput extends ForwardingOutput<ByteView, ByteView> {
    public FixedRecordOutput() {
        super(new io.rondo.plan.format.FixedRecordOutput());
    }
}
