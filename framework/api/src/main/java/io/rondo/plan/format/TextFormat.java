package io.rondo.plan.format;

import io.rondo.api.io.InputFormat;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** The base of formats whose records are lines or other pieces of a file's text. They can be read from compressed files. */
abstract class TextFormat<K, V> implements Configurable<K, V> {
    /** The character set that the job names. */
    final Optional<Charset> named;

    TextFormat(Optional<Charset> named) {
        this.named = named;
    }

    abstract TextFormat<K, V> in(Optional<Charset> charset);

    @Override
    public final InputFormat<K, V> configured(Map<String, String> settings) {
        Optional<Charset> charset = TextCharset.named(settings);
        return charset.isEmpty() ? this : in(charset);
    }

    @Override
    public boolean splittable() {
        return named.orElse(StandardCharsets.UTF_8).equals(StandardCharsets.UTF_8);
    }

    @Override
    public final boolean decompresses() {
        return true;
    }
}
