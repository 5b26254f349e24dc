package io.rondo.formats.parquet;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.FileStreams;
import io.rondo.formats.file.SliceReader;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;
import org.apache.parquet.format.converter.ParquetMetadataConverter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ColumnPath;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.MessageColumnIO;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Type.Repetition;

/**
 * Reads the row groups whose middle lies in a slice, as Hadoop and Spark do. A key is the row's number in the file,
 * from 0.
 */
final class ParquetRows<R> implements SliceReader<Long, R> {
    private static final String MAGIC = "PAR1";
    private static final String ENCRYPTED_MAGIC = "PARE";
    /** A file ends with the footer's length and the magic. */
    private static final int TAIL_BYTES = 8;

    private final InputFile file;
    private final FileSlice slice;
    private final RowType<R> type;
    private final RowFilter filter;
    private final MessageType schema;
    private final int[] positions;
    private final Iterator<BlockMetaData> groups;
    private final MessageColumnIO columns;
    private final Assembler assembler;
    private org.apache.parquet.io.RecordReader<Object[]> rows;
    private long groupOffset;
    private long groupBytes;
    private long groupStart;
    private long groupEnd;
    private long number = -1;
    private R row;

    ParquetRows(InputFile file, FileSlice slice, RowType<R> type, RowFilter filter) throws IOException {
        this.file = file;
        this.slice = slice;
        this.type = type;
        this.filter = filter;
        ParquetMetadata footer = footer(file);
        schema = footer.getFileMetaData().getSchema();
        positions =
                type.positionsIn(schema.getFields().stream().map(Type::getName).toList());
        groups = footer.getBlocks().iterator();
        assembler = new Assembler(schema, type);
        MessageType needed = new MessageType(
                schema.getName(), assembler.projection.schema().asGroupType().getFields());
        columns = new ColumnIOFactory(footer.getFileMetaData().getCreatedBy()).getColumnIO(needed);
    }

    private static ParquetMetadata footer(InputFile file) throws IOException {
        long end = file.length() - TAIL_BYTES;
        byte[] tail = end < 0 ? new byte[TAIL_BYTES] : FileStreams.bytes(file, end, TAIL_BYTES);
        String magic = new String(tail, Integer.BYTES, MAGIC.length(), StandardCharsets.US_ASCII);
        if (!magic.equals(MAGIC)) {
            throw new BadValue(
                    magic.equals(ENCRYPTED_MAGIC)
                            ? "it is encrypted"
                            : "it has no footer, so it is in another format, was cut short, or is still being written");
        }
        int length = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getInt();
        var footer = Util.readFileMetaData(FileStreams.range(file, end - length, end));
        // The library fails at a logical type that is newer than it, even in a column that is not read.
        footer.getSchema().stream()
                .filter(column ->
                        column.isSetLogicalType() && column.getLogicalType().getSetField() == null)
                .forEach(SchemaElement::unsetLogicalType);
        return new ParquetMetadataConverter().fromParquetMetadata(footer);
    }

    @Override
    public boolean next() {
        while (true) {
            number++;
            if (number >= groupEnd && !nextGroup()) {
                return false;
            }
            Object[] values = rows.read();
            if (filter.row().test(values)) {
                row = type.create(values);
                return true;
            }
        }
    }

    private boolean nextGroup() {
        while (groups.hasNext()) {
            BlockMetaData group = groups.next();
            requireConsistent(group);
            number = groupEnd;
            groupStart = groupEnd;
            groupEnd += group.getRowCount();
            if (group.getRowCount() == 0 || !isInSlice(group)) {
                continue;
            }
            Map<ColumnPath, ColumnChunkMetaData> chunks = new HashMap<>();
            group.getColumns().forEach(chunk -> chunks.put(chunk.getPath(), chunk));
            if (filter.group().test(chunksOfFields(chunks))) {
                groupOffset = group.getStartingPos();
                groupBytes = group.getCompressedSize();
                rows = columns.getRecordReader(new GroupPages(file, chunks, group.getRowCount()), assembler);
                return true;
            }
        }
        number = groupEnd;
        return false;
    }

    /** No checksum covers the footer, and a wrong count would drop or repeat rows. */
    private void requireConsistent(BlockMetaData group) {
        for (ColumnChunkMetaData chunk : group.getColumns()) {
            boolean repeated = schema.getMaxRepetitionLevel(chunk.getPath().toArray()) > 0;
            long rowCount = group.getRowCount();
            if (rowCount < 0
                    || (repeated && rowCount > 0
                            ? chunk.getValueCount() < rowCount
                            : chunk.getValueCount() != rowCount)) {
                throw new BadValue("it is damaged: a row group has " + rowCount + " rows, and " + chunk.getValueCount()
                        + " values of " + chunk.getPath().toDotString());
            }
        }
    }

    private boolean isInSlice(BlockMetaData group) {
        long middle = group.getStartingPos() + group.getCompressedSize() / 2;
        if (middle < 0 || middle >= file.length()) {
            throw new BadValue("it is damaged: a row group lies outside of the file");
        }
        return middle >= slice.start() && middle - slice.start() < slice.length();
    }

    private ColumnChunkMetaData[] chunksOfFields(Map<ColumnPath, ColumnChunkMetaData> chunks) {
        return Arrays.stream(positions)
                .mapToObj(position -> position < 0 || schema.getType(position).isRepetition(Repetition.REPEATED)
                        ? null
                        : chunks.get(ColumnPath.get(schema.getFieldName(position))))
                .toArray(ColumnChunkMetaData[]::new);
    }

    @Override
    public Long key() {
        return number;
    }

    @Override
    public R value() {
        return row;
    }

    /** A row has no one place in the file, so progress is estimated from its share of the row group. */
    @Override
    public long offset() {
        long estimate =
                groupOffset + (long) ((double) groupBytes * (number - groupStart) / Math.max(1, groupEnd - groupStart));
        return Math.max(slice.start(), Math.min(estimate, slice.start() + slice.length()));
    }

    @Override
    public String place() {
        return "row " + (number + 1);
    }

    @Override
    public void close() {}

    private record GroupPages(InputFile file, Map<ColumnPath, ColumnChunkMetaData> chunks, long rows)
            implements PageReadStore {
        @Override
        public PageReader getPageReader(ColumnDescriptor column) {
            return new ChunkPages(file, chunks.get(ColumnPath.get(column.getPath())), column);
        }

        @Override
        public long getRowCount() {
            return rows;
        }
    }

    private static final class Assembler extends RecordMaterializer<Object[]> {
        private final Projection projection;
        private Object[] current;

        Assembler(MessageType schema, RowType<?> type) {
            projection = Projection.ofRows(schema, type, values -> current = values);
        }

        @Override
        public Object[] getCurrentRecord() {
            return current;
        }

        @Override
        public GroupConverter getRootConverter() {
            return projection.converter().asGroupConverter();
        }
    }
}
