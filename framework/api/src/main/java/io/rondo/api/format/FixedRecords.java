package io.rondo.api.format;

import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.Readable;
import io.rondo.api.io.RecordReader;
import java.util.Optional;

/**
 * Binary records of one length, whose first bytes are the key.
 *
 * @deprecated use {@link io.rondo.api.Records#binary}
 */
@Deprecated
public record FixedRecords(int keyLength, int recordLength) implements InputFormat<ByteView, ByteView> {
    public FixedRecords {
        var unused = new io.rondo.plan.format.FixedRecords(keyLength, recordLength); // checks the lengths
    }

    @Override
    public boolean splittable() {
        return true;
    }

    @Override
    public RecordReader<ByteView, ByteView> open(Readable file, FileSlice slice) {
        return new io.rondo.plan.format.FixedRecords(keyLength, recordLength).open((InputFile) file, slice);
    }

    @Override
    public Optional<InputFormat<?, ?>> asViews() {
        return Optional.of(this);
    }

    @Override
    public String name() {
        return new io.rondo.plan.format.FixedRecords(keyLength, recordLength).name();
    }
}
