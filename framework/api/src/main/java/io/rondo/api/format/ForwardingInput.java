package io.rondo.api.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import java.io.IOException;
import java.util.Optional;

/** Reads as a format of the engine does. */
abstract class ForwardingInput<K, V> implements InputFormat<K, V> {
    private final InputFormat<K, V> format;

    ForwardingInput(InputFormat<K, V> format) {
        this.format = format;
    }

    @Override
    public boolean splittable() {
        return format.splittable();
    }

    @Override
    public boolean decompresses() {
        return format.decompresses();
    }

    @Override
    public RecordReader<K, V> open(InputFile file, FileSlice slice) throws IOException {
        return format.open(file, slice);
    }

    @Override
    public Optional<InputFormat<?, ?>> asViews() {
        return format.asViews();
    }

    @Override
    public String name() {
        return format.name();
    }
}
