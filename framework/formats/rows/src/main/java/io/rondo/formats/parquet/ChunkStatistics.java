package io.rondo.formats.parquet;

import static io.rondo.formats.parquet.ThriftReader.END;

import io.rondo.formats.parquet.SchemaNode.Meaning;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.parquet.CorruptStatistics;
import org.apache.parquet.format.Type;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/**
 * What the footer says of a column's values in a row group, or a {@link PageIndex} of those in a page.
 *
 * @param nulls -1 if unknown
 * @param min as it is stored; null, like {@code max}, if it is unknown or cannot be trusted
 */
@SuppressWarnings("ArrayRecordComponent")
record ChunkStatistics(SchemaNode column, long values, long nulls, byte[] min, byte[] max) {
    /**
     * Before version 12, Arrow may miss values or nulls of a dictionary's text (GH-15042, GH-34106, ARROW-12513), and
     * before 4 it compares decimals as signed bytes (PARQUET-1655).
     */
    private static final Pattern OLD_ARROW =
            Pattern.compile("parquet-cpp version|parquet-cpp-arrow version (\\d|1[01])\\.");

    /** The format leaves bounds undefined unless the footer names their order. These writers use that of the type. */
    private static final Pattern RIGHT_WITHOUT_ORDERS = Pattern.compile("parquet-mr version|parquet-cpp|DuckDB");

    static ChunkStatistics of(Footer footer, Footer.Chunk chunk, SchemaNode column) throws IOException {
        long nulls = -1;
        byte[] min = null;
        byte[] max = null;
        byte[] oldMin = null;
        byte[] oldMax = null;
        if (chunk.statisticsAt > 0 && areTrusted(footer, column)) {
            var in = new ThriftReader(footer.bytes, chunk.statisticsAt, footer.bytes.length);
            for (int id = in.field(0); id != END; id = in.field(id)) {
                switch (id) {
                    case 1 -> oldMax = in.binary();
                    case 2 -> oldMin = in.binary();
                    case 3 -> nulls = in.number();
                    case 5 -> max = in.binary();
                    case 6 -> min = in.binary();
                    default -> in.skip();
                }
            }
        }
        if (min != null && max != null) {
            return bounded(footer, column, chunk.values, nulls, min, max);
        } else if (oldMin != null && oldMax != null && areOldLimitsRight(footer, column, oldMin, oldMax)) {
            return new ChunkStatistics(column, chunk.values, nulls, oldMin, oldMax);
        }
        return new ChunkStatistics(column, chunk.values, nulls, null, null);
    }

    /** With bounds in the order that the footer names for the column. */
    static ChunkStatistics bounded(Footer footer, SchemaNode column, long values, long nulls, byte[] min, byte[] max) {
        boolean known = !footer.unknownOrders.get(column.leaf) || Arrays.equals(min, max);
        return new ChunkStatistics(column, values, nulls, known ? min : null, known ? max : null);
    }

    static boolean areTrusted(Footer footer, SchemaNode column) {
        String writer = Objects.requireNonNullElse(footer.createdBy, "");
        return (column.leaf < footer.orderedLeaves
                        || RIGHT_WITHOUT_ORDERS.matcher(writer).lookingAt())
                && !isKnownToErr(writer, column);
    }

    /** Polars may merge the bounds of a decimal's pages as unsigned bytes. */
    private static boolean isKnownToErr(String writer, SchemaNode column) {
        return column.holdsBytes()
                && (OLD_ARROW.matcher(writer).lookingAt()
                        || (column.meaning == Meaning.DECIMAL && writer.startsWith("Polars")));
    }

    /** Whether all values of a column of whole numbers are known to lie in a range, as they are stored. */
    boolean liesWithin(long lowest, long highest) {
        if (min == null || min.length != column.width() || max.length != column.width()) {
            return nulls == values;
        }
        return lowest <= number(min) && number(min) <= number(max) && number(max) <= highest;
    }

    private static long number(byte[] stored) {
        ByteBuffer bytes = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN);
        return stored.length == Integer.BYTES ? bytes.getInt() : bytes.getLong();
    }

    /**
     * The older fields take all numbers and bytes as signed, and some writers got bytes wrong (PARQUET-251). A NaN at
     * the start of a page may hide that page from them.
     */
    private static boolean areOldLimitsRight(Footer footer, SchemaNode column, byte[] min, byte[] max) {
        if (column.holdsBytes()) {
            return Arrays.equals(min, max)
                    && !CorruptStatistics.shouldIgnoreStatistics(footer.createdBy, PrimitiveTypeName.BINARY);
        } else if (column.physical == Type.FLOAT || column.physical == Type.DOUBLE) {
            return false;
        }
        return column.meaning != Meaning.UNSIGNED || Arrays.equals(min, max);
    }
}
