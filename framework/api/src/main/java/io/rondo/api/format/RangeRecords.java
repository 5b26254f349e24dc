package io.rondo.api.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.Readable;
import io.rondo.api.io.RecordReader;
import io.rondo.plan.format.RangeSource;

/**
 * Numbers in place of a file: the start and length of a slice count records.
 *
 * @deprecated use {@link io.rondo.api.Range#of}
 */
@Deprecated
public final class RangeRecords implements InputFormat<Long, Void> {
    @Override
    public boolean splittable() {
        return true;
    }

    @Override
    public RecordReader<Long, Void> open(Readable file, FileSlice slice) {
        return new RangeSource(slice.fileLength(), 1)
                .open(new RangeSource.Numbers(slice.start(), slice.start() + slice.length()));
    }

    @Override
    public String name() {
        return "range";
    }
}
