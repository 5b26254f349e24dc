package io.rondo.formats.parquet;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Finds the units of durations. Parquet has no such type, so Arrow, pandas and Polars store plain numbers, and put
 * Arrow's schema into the footer. That is a FlatBuffer; the numbers here are those of Message.fbs and Schema.fbs.
 */
final class ArrowDurations {
    static final String KEY = "ARROW:schema";

    private static final int CONTINUATION = -1;
    private static final int MESSAGE_HEADER = 2;
    private static final int SCHEMA_FIELDS = 1;
    private static final int FIELD_TYPE_TAG = 2;
    private static final int FIELD_TYPE = 3;
    private static final int FIELD_CHILDREN = 5;
    private static final int DURATION_TAG = 18;
    private static final int DURATION_UNIT = 0;
    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.SECONDS, ChronoUnit.MILLIS, ChronoUnit.MICROS, ChronoUnit.NANOS);
    private static final int MAX_DEPTH = 200;

    private final ByteBuffer buffer;
    private final int columns;

    /** By column, in the order that both schemas share; null for one of another type. */
    private final List<ChronoUnit> units = new ArrayList<>();

    private ArrowDurations(byte[] message, int columns) {
        buffer = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
        this.columns = columns;
    }

    /** Sets {@link SchemaNode#durationUnit}. A schema that is damaged, or is not that of the columns, is ignored. */
    static void mark(byte[] base64, List<SchemaNode> leaves) {
        List<ChronoUnit> units;
        try {
            units = new ArrowDurations(Base64.getDecoder().decode(base64), leaves.size()).read();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return;
        }
        for (int i = 0; units.size() == leaves.size() && i < units.size(); i++) {
            leaves.get(i).durationUnit = units.get(i);
        }
    }

    /** The message's length comes first, and in all but old files a marker before that. */
    private List<ChronoUnit> read() {
        int message = follow(buffer.getInt(0) == CONTINUATION ? 2 * Integer.BYTES : Integer.BYTES);
        readFields(slot(follow(slot(message, MESSAGE_HEADER)), SCHEMA_FIELDS), 0);
        return units;
    }

    private void readFields(int slot, int depth) {
        int vector = follow(slot);
        for (int i = 1; i <= buffer.getInt(vector); i++) {
            if (depth > MAX_DEPTH || units.size() == columns) {
                throw new IllegalArgumentException("it has more fields than the file");
            }
            int field = follow(vector + i * Integer.BYTES);
            int children = slot(field, FIELD_CHILDREN);
            if (children >= 0 && buffer.getInt(follow(children)) > 0) {
                readFields(children, depth + 1);
            } else {
                units.add(unit(field));
            }
        }
    }

    private ChronoUnit unit(int field) {
        int tag = slot(field, FIELD_TYPE_TAG);
        if (tag < 0 || buffer.get(tag) != DURATION_TAG) {
            return null;
        }
        int unit = slot(follow(slot(field, FIELD_TYPE)), DURATION_UNIT);
        return unit < 0 ? ChronoUnit.MILLIS : UNITS.get(buffer.getShort(unit));
    }

    /** Where a table has a field, or -1. Its first number leads back to a list of offsets, which begins with two sizes. */
    private int slot(int table, int id) {
        int offsets = table - buffer.getInt(table);
        int entry = (2 + id) * Short.BYTES;
        int offset = entry < buffer.getChar(offsets) ? buffer.getChar(offsets + entry) : 0;
        return offset == 0 ? -1 : table + offset;
    }

    /** A reference is relative to its own place. */
    private int follow(int reference) {
        return reference + buffer.getInt(reference);
    }
}
