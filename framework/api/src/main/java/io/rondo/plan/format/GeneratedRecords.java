package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import java.io.IOException;
import java.util.List;

/** The format of an {@code Input} with a range. A plan reads it as a source, since there are no files. */
public record GeneratedRecords<K, V>(
        RangeSource numbers, InputFormat<K, V> format, Class<K> keyType, Class<V> valueType)
        implements InputFormat<K, V>, Source<K, V, RangeSource.Numbers> {
    @Override
    public List<RangeSource.Numbers> splits(long length) {
        return numbers.splits(length);
    }

    @Override
    public RecordReader<K, V> open(RangeSource.Numbers split) throws IOException {
        long count = split.to() - split.from();
        return open((InputFile) null, new FileSlice("range:/", "", split.from(), count, numbers.records(), List.of()));
    }

    @Override
    public RecordReader<K, V> open(InputFile file, FileSlice slice) throws IOException {
        return format.open(file, slice);
    }

    @Override
    public boolean splittable() {
        return true;
    }

    @Override
    public String name() {
        return format.name() + " of " + numbers.name();
    }

    @Override
    public boolean keysArePositions() {
        return false;
    }
}
