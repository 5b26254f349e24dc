package io.rondo.iceberg.write;

import io.rondo.base.wire.Wire;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.StructLike;

/**
 * A data file that no snapshot names yet. A list of them is stored as {@link Wire} messages, each after its length, and
 * ends with the length 0.
 *
 * @param name within the job's directory
 * @param schema the id of the table's schema when it was written, as {@code spec} is that of its partitioning
 * @param partition as {@link Partitioner} gives it
 */
record WrittenFile(
        String name,
        long length,
        long rows,
        int schema,
        int spec,
        String partition,
        List<Long> groupStarts,
        List<Column> columns) {

    /** Ends the name of a file with the keys of an upsert's marked rows, which no snapshot will name. */
    static final String MARKED = "-marked";

    boolean isMarked() {
        return name.endsWith(MARKED);
    }

    /** A column's metrics. Bounds are in Iceberg's binary form. */
    record Column(
            int id,
            long bytes,
            long values,
            long nulls,
            Optional<Long> nans,
            Optional<byte[]> lower,
            Optional<byte[]> upper) {}

    void appendTo(DataOutputStream list) throws IOException {
        byte[] message = Wire.of(WrittenFile.class).encode(this);
        list.writeInt(message.length);
        list.write(message);
    }

    static void end(DataOutputStream list) throws IOException {
        list.writeInt(0);
    }

    /** Reads a whole list, and closes the stream. */
    static List<WrittenFile> readAll(InputStream stream) throws IOException {
        try (DataInputStream list = new DataInputStream(new BufferedInputStream(stream))) {
            List<WrittenFile> files = new ArrayList<>();
            for (int length; (length = list.readInt()) != 0; ) {
                byte[] message = new byte[length];
                list.readFully(message);
                files.add(Wire.of(WrittenFile.class).decode(message));
            }
            return files;
        }
    }

    DataFile toDataFile(String location, PartitionSpec partitioning) {
        return toDataFile(
                location,
                partitioning,
                partitioning.isPartitioned() ? Partitioner.parse(partition, partitioning) : null);
    }

    DataFile toDataFile(String location, PartitionSpec partitioning, StructLike values) {
        Metrics metrics = new Metrics(
                rows,
                byId(column -> Optional.of(column.bytes)),
                byId(column -> Optional.of(column.values)),
                byId(column -> Optional.of(column.nulls)),
                byId(Column::nans),
                byId(column -> column.lower.map(ByteBuffer::wrap)),
                byId(column -> column.upper.map(ByteBuffer::wrap)));
        DataFiles.Builder file = DataFiles.builder(partitioning)
                .withPath(location)
                .withFormat(FileFormat.PARQUET)
                .withFileSizeInBytes(length)
                .withMetrics(metrics)
                .withSplitOffsets(groupStarts);
        if (partitioning.isPartitioned()) {
            file.withPartition(values);
        }
        return file.build();
    }

    private <T> Map<Integer, T> byId(Function<Column, Optional<T>> metric) {
        Map<Integer, T> values = new HashMap<>();
        columns.forEach(column -> metric.apply(column).ifPresent(value -> values.put(column.id, value)));
        return values;
    }
}
