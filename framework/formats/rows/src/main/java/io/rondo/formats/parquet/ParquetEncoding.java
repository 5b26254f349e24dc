package io.rondo.formats.parquet;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.parquet.write.FileLayout;
import io.rondo.formats.parquet.write.RowGroupWriter;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * Writes records as a Parquet file.
 *
 * @param rowGroupBytes the size at which a row group is complete; each open file keeps one in memory
 */
public record ParquetEncoding(String compression, long rowGroupBytes) implements RowEncoding {
    /** The row groups are a quarter of Spark's, since a task may have a heap of 256 MiB. */
    public static final ParquetEncoding DEFAULT = new ParquetEncoding("snappy", 32 << 20);

    @Override
    public String format() {
        return "Parquet";
    }

    @Override
    public List<String> compressions() {
        return List.of("none", "snappy", "zstd", "gzip");
    }

    @Override
    public RowEncoding compressed(String other) {
        return new ParquetEncoding(other, rowGroupBytes);
    }

    @Override
    public RowEncoding.Rows open(RowType<?> type, OutputStream out) throws IOException {
        return new RowGroupWriter(type, compression, rowGroupBytes, out);
    }

    @Override
    public boolean hasPieces() {
        return true;
    }

    @Override
    public RowEncoding.Rows openPiece(RowType<?> type, OutputStream out, OutputStream notes) {
        return RowGroupWriter.ofPiece(type, compression, rowGroupBytes, out, notes);
    }

    @Override
    public void writeHead(RowType<?> type, OutputStream out) throws IOException {
        FileLayout.writeHead(out);
    }

    @Override
    public void writeTail(RowType<?> type, byte[] notes, OutputStream out) throws IOException {
        FileLayout.writeTail(type, compression, notes, out);
    }

    @Override
    public Columns columns(InputFile file, FileSlice whole) throws IOException {
        return Columns.of(ParquetShape.of(file));
    }

    /** A record's own text, which is part of each plan's fingerprint and takes the JVM milliseconds to link. */
    @Override
    public String toString() {
        return "ParquetEncoding[compression=" + compression + ", rowGroupBytes=" + rowGroupBytes + "]";
    }
}
