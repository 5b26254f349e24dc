package io.rondo.api.format;

/**
 * Writes each value as a line.
 *
 * @deprecated use {@link io.rondo.api.Text#values}
 */
@Deprecated
public final class TextValues<K, V> extends ForwardingOutput<K, V> {
    public TextValues() {
        super(new io.rondo.plan.format.TextValues<>());
    }
}
