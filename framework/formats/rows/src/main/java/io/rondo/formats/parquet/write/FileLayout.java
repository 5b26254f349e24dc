package io.rondo.formats.parquet.write;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Writes the row groups of a file, and after them the page indexes and the metadata that describe them. */
final class FileLayout {
    private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);
    /** Readers know the faults of writers by this text, so its number is raised when one is mended. */
    private static final String CREATED_BY = "rondo version 1.0.0";

    private record Group(long start, int rows, List<WrittenChunk> chunks) {}

    private final Schema schema;
    private final OutputStream out;
    private final List<Group> groups = new ArrayList<>();
    private long position = MAGIC.length;
    private long rows;
    private long columnIndexBytes;

    FileLayout(Schema schema, OutputStream out) throws IOException {
        this.schema = schema;
        this.out = out;
        out.write(MAGIC);
    }

    void writeGroup(ChunkWriter[] columns, int groupRows) throws IOException {
        Group group = new Group(position, groupRows, new ArrayList<>());
        for (ChunkWriter column : columns) {
            WrittenChunk chunk = column.writeTo(out, position);
            group.chunks.add(chunk);
            position += chunk.storedBytes();
            columnIndexBytes += chunk.columnIndex().length;
        }
        groups.add(group);
        rows += groupRows;
    }

    long position() {
        return position;
    }

    List<Long> groupStarts() {
        return groups.stream().map(Group::start).toList();
    }

    void finish() throws IOException {
        for (Group group : groups) {
            for (WrittenChunk chunk : group.chunks) {
                out.write(chunk.columnIndex());
            }
        }
        for (Group group : groups) {
            for (WrittenChunk chunk : group.chunks) {
                out.write(chunk.offsetIndex());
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
        for (Group group : groups) {
            long plainBytes = 0;
            long storedBytes = 0;
            file.begin(ThriftOutput.ELEMENT).list(1, ThriftOutput.STRUCT, group.chunks.size());
            for (WrittenChunk chunk : group.chunks) {
                file.begin(ThriftOutput.ELEMENT).i64(2, /* unused offset */ 0).struct(3, chunk.metadata());
                file.i64(4, offsetIndex).i32(5, chunk.offsetIndex().length);
                if (chunk.columnIndex().length > 0) {
                    file.i64(6, columnIndex).i32(7, chunk.columnIndex().length);
                }
                file.end();
                offsetIndex += chunk.offsetIndex().length;
                columnIndex += chunk.columnIndex().length;
                plainBytes += chunk.plainBytes();
                storedBytes += chunk.storedBytes();
            }
            file.i64(2, plainBytes)
                    .i64(3, group.rows)
                    .i64(5, group.start)
                    .i64(6, storedBytes)
                    .end();
        }
    }
}
