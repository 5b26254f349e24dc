package io.rondo.formats.avro;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceReader;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import org.apache.avro.io.Decoder;

/** Reads Avro container files as records. */
public final class AvroInput<R> extends RowInput<R> {
    /** A key is the block's offset, shifted by this, plus the row's number in the block. No byte holds so many rows. */
    private static final int ROW_BITS = 20;

    public AvroInput(Class<R> rows) {
        super("Avro", rows);
    }

    @Override
    protected SliceReader<Long, R> reader(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return new ContainerReader<>(file, slice) {
            private final ValueReader rows = ValueReaders.of(schema(), columns);
            private R row;

            @Override
            void decode(Decoder in) throws IOException {
                row = type.javaClass().cast(rows.read(in));
            }

            @Override
            public Long key() {
                return (offset() << ROW_BITS) + rowInBlock();
            }

            @Override
            public R value() {
                return row;
            }
        };
    }
}
