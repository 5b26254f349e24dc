package io.rondo.formats.parquet;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Turns one variant into JSON text, by VariantEncoding.md and VariantShredding.md of parquet-format. Members come in the order of their
 * names. Times, bytes and numbers that are not finite become strings, as in any JSON that Rondo writes.
 */
final class VariantJson {
    private static final String NULL = "null";
    private static final int MAX_DEPTH = 500;

    private final byte[] metadata;

    /** How many more values the current bytes can hold. Damaged offsets could name one value any number of times. */
    private int room;

    private VariantJson(byte[] metadata) {
        this.metadata = metadata;
    }

    /**
     * Null for a variant that is null. Throws {@link BadValue} if it is damaged.
     *
     * @param group the values of the variant's group, as {@code type} has read them
     */
    static String of(RowType<?> type, Object[] group) {
        try {
            byte[] metadata = (byte[]) group[type.fieldOf("metadata")];
            if ((metadata[0] & 0x0F) != 1) {
                throw new BadValue("the variant has the version " + (metadata[0] & 0x0F) + ", which cannot be read");
            }
            String json = new VariantJson(metadata).shredded(type, group);
            return NULL.equals(json) ? null : json;
        } catch (IndexOutOfBoundsException | ClassCastException | ArithmeticException e) {
            throw new BadValue("the variant is damaged", e);
        }
    }

    /** A value lies in {@code typed_value} if it has that column's type, and else as encoded bytes. An object may lie in both. Null if neither has it. */
    private String shredded(ColumnType groupType, Object values) {
        RowType<?> type = (RowType<?>) groupType;
        Object[] group = (Object[]) values;
        int typedField = type.fieldOf("typed_value");
        Object typed = group == null || typedField < 0 ? null : group[typedField];
        byte[] rest = group == null || type.fieldOf("value") < 0 ? null : (byte[]) group[type.fieldOf("value")];
        if (typed == null) {
            return rest == null ? null : encoded(begin(rest), 0, 0);
        }
        ColumnType form = type.fields().get(typedField).type();
        if (form instanceof ListType list) {
            return ((List<?>) typed)
                    .stream()
                            .map(element -> String.valueOf(shredded(list.element(), element)))
                            .collect(Collectors.joining(",", "[", "]"));
        } else if (form instanceof RowType<?> object) {
            Map<String, String> members = rest == null ? new TreeMap<>() : members(begin(rest), 0, 0);
            for (int i = 0; i < object.fields().size(); i++) {
                RowType.Field field = object.fields().get(i);
                String member = shredded(field.type(), ((Object[]) typed)[i]);
                if (member != null) {
                    members.put(field.name(), member);
                }
            }
            return object(members);
        }
        return scalar(typed);
    }

    private byte[] begin(byte[] bytes) {
        room = bytes.length;
        return bytes;
    }

    /** The lowest two bits of a value's first byte give its kind, and the others are the header of that kind. */
    private String encoded(byte[] bytes, int at, int depth) {
        if (--room < 0 || depth > MAX_DEPTH) {
            throw new BadValue("the variant is damaged, or is nested too deeply");
        }
        int header = (bytes[at] & 0xFF) >> 2;
        return switch (bytes[at] & 3) {
            case 0 -> scalar(primitive(header, bytes, at + 1));
            case 1 -> scalar(text(bytes, at + 1, header));
            case 2 -> object(members(bytes, at, depth));
            default -> array(header, bytes, at + 1, depth);
        };
    }

    /** A count, an offset for each element and one for their end, and the elements. */
    private String array(int header, byte[] bytes, int at, int depth) {
        int countBytes = (header & 4) == 0 ? 1 : Integer.BYTES;
        int offsetBytes = (header & 3) + 1;
        int count = unsigned(bytes, at, countBytes);
        int offsets = at + countBytes;
        int values = Math.toIntExact(offsets + (count + 1L) * offsetBytes);
        StringJoiner array = new StringJoiner(",", "[", "]");
        for (int i = 0; i < count; i++) {
            array.add(encoded(bytes, values + unsigned(bytes, offsets + i * offsetBytes, offsetBytes), depth + 1));
        }
        return array.toString();
    }

    /** As an array, with the numbers of the names before the offsets. */
    private Map<String, String> members(byte[] bytes, int at, int depth) {
        int header = (bytes[at] & 0xFF) >> 2;
        if ((bytes[at] & 3) != 2) {
            throw new BadValue("the variant is damaged: it is an object and another value at once");
        }
        int countBytes = (header & 16) == 0 ? 1 : Integer.BYTES;
        int nameBytes = (header >> 2 & 3) + 1;
        int offsetBytes = (header & 3) + 1;
        int count = unsigned(bytes, at + 1, countBytes);
        int names = at + 1 + countBytes;
        int offsets = Math.toIntExact(names + (long) count * nameBytes);
        int values = Math.toIntExact(offsets + (count + 1L) * offsetBytes);
        Map<String, String> members = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            members.put(
                    name(unsigned(bytes, names + i * nameBytes, nameBytes)),
                    encoded(bytes, values + unsigned(bytes, offsets + i * offsetBytes, offsetBytes), depth + 1));
        }
        return members;
    }

    /** The metadata is a header, a count, an offset for each name and one for their end, and the names. */
    private String name(int number) {
        int width = ((metadata[0] & 0xFF) >> 6) + 1;
        int count = unsigned(metadata, 1, width);
        int offset = 1 + Math.multiplyExact(Objects.checkIndex(number, count) + 1, width);
        int start = unsigned(metadata, offset, width);
        return text(
                metadata,
                Math.toIntExact(1 + (count + 2L) * width + start),
                unsigned(metadata, offset + width, width) - start);
    }

    private static Object primitive(int type, byte[] bytes, int at) {
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        return switch (type) {
            case 0 -> null;
            case 1, 2 -> type == 1;
            case 3, 4, 5, 6 -> signed(bytes, at, 1 << (type - 3));
            case 7 -> in.getDouble(at);
            case 8, 9, 10 -> new BigDecimal(signed(bytes, at + 1, 4 << (type - 8)), bytes[at]);
            case 11 -> LocalDate.ofEpochDay(in.getInt(at));
            case 12, 13 -> StoredValues.timestamp(in.getLong(at), StoredValues.MICROS_PER_SECOND, type == 12);
            case 14 -> in.getFloat(at);
            case 15 -> copy(bytes, at + Integer.BYTES, in.getInt(at));
            case 16 -> text(bytes, at + Integer.BYTES, in.getInt(at));
            case 17 -> StoredValues.time(in.getLong(at), StoredValues.MICROS_PER_SECOND);
            case 18, 19 -> StoredValues.timestamp(in.getLong(at), StoredValues.NANOS_PER_SECOND, type == 18);
            case 20 -> StoredValues.uuid(copy(bytes, at, 2 * Long.BYTES));
            default -> throw new BadValue("the variant has a value of the type " + type + ", which cannot be read");
        };
    }

    private static String scalar(Object value) {
        boolean quoted = value instanceof Double || value instanceof Float
                ? !Double.isFinite(((Number) value).doubleValue())
                : !(value instanceof Number || value instanceof Boolean);
        return value == null
                ? NULL
                : quoted ? Connectors.jsonString(ScalarType.format(value)) : ScalarType.format(value);
    }

    private static String object(Map<String, String> members) {
        return members.entrySet().stream()
                .map(member -> Connectors.jsonString(member.getKey()) + ":" + member.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String text(byte[] bytes, int at, int length) {
        return new String(bytes, at, length, StandardCharsets.UTF_8);
    }

    private static byte[] copy(byte[] bytes, int at, int length) {
        return Arrays.copyOfRange(bytes, Objects.checkFromIndexSize(at, length, bytes.length), at + length);
    }

    private static BigInteger signed(byte[] bytes, int at, int length) {
        byte[] bigEndian = new byte[length];
        for (int i = 0; i < length; i++) {
            bigEndian[length - 1 - i] = bytes[at + i];
        }
        return new BigInteger(bigEndian);
    }

    private static int unsigned(byte[] bytes, int at, int length) {
        long number = 0;
        for (int i = length - 1; i >= 0; i--) {
            number = number << Byte.SIZE | (bytes[at + i] & 0xFF);
        }
        return Math.toIntExact(number);
    }
}
