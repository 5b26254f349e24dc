package io.rondo.formats.parquet.write;

import io.rondo.formats.row.RowType;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Keeps track of a file's row groups, and writes the page indexes and the metadata that describe them. */
public final class FileLayout {
    private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);
    /** Readers know the faults of writers by this text, so its number is raised when one is mended. */
    private static final String CREATED_BY = "rondo version 1.0.0";

    record Group(int rows, List<WrittenChunk> chunks) {}

    private final Schema schema;
    private final int codec;
    private final List<Group> groups = new ArrayList<>();
    private final List<Long> starts = new ArrayList<>();
    private long position = MAGIC.length;
    private long rows;
    private long columnIndexBytes;

    FileLayout(Schema schema, int codec) {
        this.schema = schema;
        this.codec = codec;
    }

    public static void writeHead(OutputStream out) throws IOException {
        out.write(MAGIC);
    }

    /** Ends a file whose pieces have left these {@linkplain #writeNote notes}. */
    public static void writeTail(RowType<?> type, String compression, byte[] notes, OutputStream out)
            throws IOException {
        var file = new FileLayout(
                new Schema(type.javaClass().getSimpleName(), FileField.of(type)), PageCompressor.codecOf(compression));
        for (var in = new DataInputStream(new ByteArrayInputStream(notes)); in.available() > 0; ) {
            Group group = new Group(in.readInt(), new ArrayList<>());
            while (group.chunks.size() < file.schema.leaves.size()) {
                group.chunks.add(WrittenChunk.read(in));
            }
            file.add(group);
        }
        file.writeTail(out);
    }

    /** Notes a row group that has been written after the earlier ones. */
    void add(Group group) {
        starts.add(position);
        for (WrittenChunk chunk : group.chunks) {
            position += chunk.storedBytes();
            columnIndexBytes += chunk.columnIndex().length;
        }
        groups.add(group);
        rows += group.rows;
    }

    long position() {
        return position;
    }

    List<Long> groupStarts() {
        return List.copyOf(starts);
    }

    /** In place of the tail, for row groups that are a piece of a file. */
    void writeNote(OutputStream notes) throws IOException {
        var out = new DataOutputStream(notes);
        for (Group group : groups) {
            out.writeInt(group.rows);
            for (WrittenChunk chunk : group.chunks) {
                chunk.write(out);
            }
        }
    }

    void writeTail(OutputStream out) throws IOException {
        for (Group group : groups) {
            for (WrittenChunk chunk : group.chunks) {
                out.write(chunk.columnIndex());
            }
        }
        long start = MAGIC.length;
        for (Group group : groups) {
            for (WrittenChunk chunk : group.chunks) {
                out.write(chunk.offsetIndex(start));
                start += chunk.storedBytes();
            }
        }
        byte[] metadata = metadata();
        out.write(metadata);
        for (int bit = 0; bit < Integer.SIZE; bit += Byte.SIZE) {
            out.write(metadata.length >>> bit);
        }
        out.write(MAGIC);
    }

    /** The structure FileMetaData. */
    private byte[] metadata() {
        ThriftOutput file = new ThriftOutput().i32(1, /* version */ 1);
        file.list(2, ThriftOutput.STRUCT, schema.elements.size());
        for (byte[] element : schema.elements) {
            file.struct(ThriftOutput.ELEMENT, element);
        }
        file.i64(3, rows).list(4, ThriftOutput.STRUCT, groups.size());
        describeGroups(file);
        byte[] orderOfTheType = new ThriftOutput().begin(1).end().finish();
        file.text(6, CREATED_BY).list(7, ThriftOutput.STRUCT, schema.leaves.size());
        for (int i = 0; i < schema.leaves.size(); i++) {
            file.struct(ThriftOutput.ELEMENT, orderOfTheType);
        }
        return file.finish();
    }

    /** The structures RowGroup, each with its ColumnChunks. */
    private void describeGroups(ThriftOutput file) {
        long columnIndex = position;
        long offsetIndex = position + columnIndexBytes;
        long groupStart = MAGIC.length;
        for (Group group : groups) {
            long plainBytes = 0;
            long storedBytes = 0;
            file.begin(ThriftOutput.ELEMENT).list(1, ThriftOutput.STRUCT, group.chunks.size());
            for (int column = 0; column < group.chunks.size(); column++) {
                WrittenChunk chunk = group.chunks.get(column);
                int offsetIndexBytes = chunk.offsetIndex(groupStart + storedBytes).length;
                file.begin(ThriftOutput.ELEMENT).i64(2, /* unused offset */ 0);
                file.struct(3, chunk.metadata(schema.leaves.get(column), codec, groupStart + storedBytes));
                file.i64(4, offsetIndex).i32(5, offsetIndexBytes);
                if (chunk.columnIndex().length > 0) {
                    file.i64(6, columnIndex).i32(7, chunk.columnIndex().length);
                }
                file.end();
                offsetIndex += offsetIndexBytes;
                columnIndex += chunk.columnIndex().length;
                plainBytes += chunk.plainBytes();
                storedBytes += chunk.storedBytes();
            }
            file.i64(2, plainBytes)
                    .i64(3, group.rows)
                    .i64(5, groupStart)
                    .i64(6, storedBytes)
                    .end();
            groupStart += storedBytes;
        }
    }
}
