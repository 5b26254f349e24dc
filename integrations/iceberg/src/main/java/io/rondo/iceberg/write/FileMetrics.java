package io.rondo.iceberg.write;

import io.rondo.formats.parquet.write.ColumnMetrics;
import io.rondo.iceberg.read.StoredScalars;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.MetricsModes;
import org.apache.iceberg.MetricsModes.MetricsMode;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.util.BinaryUtil;
import org.apache.iceberg.util.ByteBuffers;
import org.apache.iceberg.util.UnicodeUtil;

/** Turns the statistics of a Parquet file into the metrics that the table asks for. Readers skip files by them. */
final class FileMetrics {
    private final Schema schema;
    private final MetricsConfig config;

    FileMetrics(Table table) {
        this.schema = table.schema();
        this.config = MetricsConfig.forTable(table);
    }

    List<WrittenFile.Column> of(List<ColumnMetrics> columns) {
        List<WrittenFile.Column> all = new ArrayList<>();
        for (ColumnMetrics column : columns) {
            if (MetadataColumns.metadataFieldIds().contains(column.id())) {
                continue;
            }
            MetricsMode mode = config.columnMode(schema.findColumnName(column.id()));
            if (!column.repeated() && !(mode instanceof MetricsModes.None)) {
                all.add(of(column, schema.findType(column.id()), mode));
            }
        }
        return all;
    }

    /** UUIDs get no bounds, since Iceberg's Java library orders them as signed numbers, and others do not. */
    private static WrittenFile.Column of(ColumnMetrics column, Type type, MetricsMode mode) {
        boolean bounded =
                column.min() != null && !(mode instanceof MetricsModes.Counts) && type.typeId() != Type.TypeID.UUID;
        boolean floating = type.typeId() == Type.TypeID.FLOAT || type.typeId() == Type.TypeID.DOUBLE;
        int length = mode instanceof MetricsModes.Truncate truncate ? truncate.length() : Integer.MAX_VALUE;
        return new WrittenFile.Column(
                column.id(),
                column.storedBytes(),
                column.entries(),
                column.nulls(),
                floating && !column.hasNaN() ? Optional.of(0L) : Optional.empty(),
                bounded ? bound(column.min(), type, length, false) : Optional.empty(),
                bounded ? bound(column.max(), type, length, true) : Optional.empty());
    }

    /** An upper bound is rounded up when it is cut, and is empty if it cannot be. */
    private static Optional<byte[]> bound(byte[] stored, Type type, int length, boolean upper) {
        return switch (type.typeId()) {
            case DECIMAL -> Optional.of(unscaled(stored, type).toByteArray());
            case STRING -> {
                String text = new String(stored, StandardCharsets.UTF_8);
                yield Optional.ofNullable(
                                upper
                                        ? UnicodeUtil.truncateStringMax(text, length)
                                        : UnicodeUtil.truncateStringMin(text, length))
                        .map(cut -> cut.getBytes(StandardCharsets.UTF_8));
            }
            case BINARY, FIXED -> {
                ByteBuffer bytes = ByteBuffer.wrap(stored);
                yield Optional.ofNullable(
                                upper
                                        ? BinaryUtil.truncateBinaryMax(bytes, length)
                                        : BinaryUtil.truncateBinaryMin(bytes, length))
                        .map(ByteBuffers::toByteArray);
            }
            default -> Optional.of(stored);
        };
    }

    private static BigInteger unscaled(byte[] stored, Type decimal) {
        if (StoredScalars.fixedBytes(decimal) > 0) {
            return new BigInteger(stored);
        }
        ByteBuffer number = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN);
        return BigInteger.valueOf(stored.length == Integer.BYTES ? number.getInt() : number.getLong());
    }
}
