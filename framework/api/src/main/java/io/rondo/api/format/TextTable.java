package io.rondo.api.format;

/**
 * Writes lines {@code key TAB value}.
 *
 * @deprecated use {@link io.rondo.api.Text#table}
 */
@Deprecated
public final class TextTable<K, V> extends ForwardingOutput<K, V> {
    public TextTable() {
        super(new io.rondo.plan.format.TextTable<>());
    }
}
