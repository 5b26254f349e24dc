package io.rondo.formats.avro;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileConstants;

/** Writes records as an Avro container file. */
public record AvroEncoding(String compression) implements RowEncoding {
    @Override
    public String format() {
        return "Avro";
    }

    @Override
    public void check(RowType<?> type) {
        AvroLayout.of(type);
    }

    @Override
    public List<String> compressions() {
        return List.of("none", "snappy", "zstd", "gzip", "deflate", "bzip2");
    }

    @Override
    public RowEncoding compressed(String other) {
        return new AvroEncoding(other);
    }

    @Override
    public RowEncoding.Rows open(RowType<?> type, OutputStream out) throws IOException {
        return new AvroRowWriter(type, codec(), out);
    }

    private CodecFactory codec() {
        return CodecFactory.fromString(
                switch (compression) {
                    case "none" -> DataFileConstants.NULL_CODEC;
                    case "gzip" -> DataFileConstants.DEFLATE_CODEC;
                    case "zstd" -> DataFileConstants.ZSTANDARD_CODEC;
                    default -> compression;
                });
    }

    @Override
    public Columns columns(InputFile file, FileSlice whole) throws IOException {
        return Columns.of(AvroShape.of(file, whole));
    }
}
