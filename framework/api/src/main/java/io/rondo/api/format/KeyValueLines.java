package io.rondo.api.format;

/**
 * Reads lines {@code key TAB value}.
 *
 * @deprecated use {@link io.rondo.api.KeyValue#text}
 */
@Deprecated
public final class KeyValueLines extends ForwardingInput<String, String> {
    public KeyValueLines() {
        super(new io.rondo.plan.format.KeyValueLines());
    }
}
