package io.rondo.api.format;

/**
 * Lines, keyed by their byte offset.
 *
 * @deprecated use {@link io.rondo.api.Text#lines}
 */
@Deprecated
public final class TextLines extends ForwardingInput<Long, String> {
    public TextLines() {
        super(new io.rondo.plan.format.TextLines());
    }
}
