package io.rondo.api.format;

import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.api.io.Writable;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes as a format of the engine does. */
@SuppressWarnings("deprecation")
abstract class ForwardingOutput<K, V> implements OutputFormat<K, V> {
    private final OutputFormat<K, V> format;

    ForwardingOutput(OutputFormat<K, V> format) {
        this.format = format;
    }

    /** Declares no exception, since callers need not handle one. */
    @Override
    public RecordWriter<K, V> open(Writable file) {
        try {
            return format.open(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String name() {
        return format.name();
    }

    @Override
    public boolean takesViews() {
        return format.takesViews();
    }

    @Override
    public boolean text() {
        return format.text();
    }
}
