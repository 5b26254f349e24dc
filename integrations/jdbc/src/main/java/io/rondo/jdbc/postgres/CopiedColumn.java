package io.rondo.jdbc.postgres;

import static io.rondo.jdbc.postgres.BinaryCopy.EPOCH_DAY;
import static io.rondo.jdbc.postgres.BinaryCopy.EPOCH_SECOND;
import static io.rondo.jdbc.postgres.BinaryCopy.GROUP_BASE;
import static io.rondo.jdbc.postgres.BinaryCopy.GROUP_DIGITS;
import static io.rondo.jdbc.postgres.BinaryCopy.INTS;
import static io.rondo.jdbc.postgres.BinaryCopy.LONGS;
import static io.rondo.jdbc.postgres.BinaryCopy.NEGATIVE;
import static io.rondo.jdbc.postgres.BinaryCopy.NULL_LENGTH;
import static io.rondo.jdbc.postgres.BinaryCopy.SHORTS;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ScalarType;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.jdbc.read.ValueReader;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Decodes one field of the tuples of {@link CopiedRows}. It comes in binary if the component holds its type as it is. Any other
 * comes as the server prints it, and is left to the {@link ValueReader}.
 */
final class CopiedColumn {
    private static final long EPOCH_MICROS = EPOCH_SECOND * 1_000_000;
    private static final int NUMERIC_HEADER = 4 * Short.BYTES;
    private static final int GROUPS_OF_LONG = 4;
    private static final Map<Integer, String> SPECIAL_SIGNS =
            Map.of(0xC000, "NaN", 0xD000, "Infinity", 0xF000, "-Infinity");
    private static final int KEPT_DATES = 1 << 12;

    private enum Form {
        /** Whole numbers, booleans and the bits of floating-point numbers, as a column has them too. */
        BITS,
        DECIMAL,
        DATE,
        TIMESTAMP,
        TEXT,
        BYTES,
        PRINTED
    }

    private final SourceColumn source;
    private final Class<?> type;
    private final ValueReader reader;
    private final Form form;
    private final Column plain;

    /** Null if the form has none. */
    private final Column compact;

    /** Where the field lies in each tuple of the batch, with its length before it. */
    private final int[] starts = new int[Column.BATCH_ROWS];

    private final int[] keptDays;
    private final Object[] keptDates;
    private Column decoded;
    private int row;

    CopiedColumn(SourceColumn source, ColumnType wanted) {
        this.source = source;
        this.type = wanted instanceof ScalarType scalar ? scalar.javaClass() : Object.class;
        this.reader = new ValueReader(source, wanted);
        this.form = formOf(source.typeName());
        this.plain = Column.of(type, Column.BATCH_ROWS);
        this.compact = form == Form.PRINTED || form == Form.BYTES || Compact.of(type) == null
                ? null
                : Column.ofCompact(Compact.of(type), Column.BATCH_ROWS);
        this.keptDays = new int[form == Form.DATE ? KEPT_DATES : 0];
        this.keptDates = new Object[keptDays.length];
    }

    private Form formOf(String typeName) {
        return switch (typeName) {
            case "bool" -> onlyFor(Form.BITS, Boolean.class);
            case "int2", "smallserial" -> onlyFor(Form.BITS, Short.class, Integer.class, Long.class);
            case "int4", "serial" -> onlyFor(Form.BITS, Integer.class, Long.class);
            case "int8", "bigserial" -> onlyFor(Form.BITS, Long.class);
            case "float4" -> onlyFor(Form.BITS, Float.class);
            case "float8" -> onlyFor(Form.BITS, Double.class);
            case "numeric" -> onlyFor(Form.DECIMAL, BigDecimal.class);
            case "date" -> onlyFor(Form.DATE, LocalDate.class);
            case "timestamp", "timestamptz" -> onlyFor(Form.TIMESTAMP, Instant.class, LocalDateTime.class);
            case "text", "varchar", "bpchar", "json" -> onlyFor(Form.TEXT, String.class);
            case "bytea" -> Form.BYTES;
            default -> Form.PRINTED;
        };
    }

    private Form onlyFor(Form binary, Class<?>... classes) {
        return List.of(classes).contains(type) ? binary : Form.PRINTED;
    }

    /** A cast to text is not always what the server prints, and IS NULL holds for a composite of nulls too. */
    String selected() {
        return form == Form.PRINTED
                ? "CASE WHEN num_nulls(%1$s) = 0 THEN concat(%1$s) END".formatted(source.selectedValue())
                : source.sql();
    }

    /** Whether this has the values of a key's expression, and if they are whole, as numbers. */
    boolean holds(SourceColumn key, boolean whole) {
        return key.sql().equals("(" + source.sql() + ")")
                && (whole ? form == Form.BITS : form != Form.PRINTED || type == String.class);
    }

    /** Finds the field at these offsets of the tuples, and moves them to the next. Decodes it if no value needs an object. */
    void scan(byte[][] tuples, int[] offsets, int count) {
        Column numbers = form == Form.BITS ? plain : compact;
        if (form == Form.TEXT) {
            numbers.packed.position = 0;
        }
        for (int i = 0; i < count; i++) {
            byte[] tuple = tuples[i];
            int start = offsets[i] + Integer.BYTES;
            int length = length(tuple, start);
            starts[i] = start;
            offsets[i] = start + Math.max(0, length);
            if (numbers == null) {
                continue;
            } else if (length == NULL_LENGTH) {
                numbers.setNull(i);
                continue;
            }
            long number = switch (form) {
                case TEXT -> span(tuple, start, length, numbers.packed);
                case DECIMAL -> compactDecimal(tuple, start);
                case TIMESTAMP -> compactTime((long) LONGS.get(tuple, start));
                default -> bits(tuple, start, length);
            };
            if (number == Compact.UNFIT) {
                numbers = null;
            } else {
                numbers.setNumber(i, number);
            }
        }
        decoded = numbers;
    }

    private static int length(byte[] tuple, int start) {
        return (int) INTS.get(tuple, start - Integer.BYTES);
    }

    /** Decodes what the scan has left. Throws a {@link BadValue} for the {@link #badRow}; the rows before it are decoded. */
    void decode(byte[][] tuples, int count) {
        if (decoded == null) {
            decoded = plain;
            for (row = 0; row < count; row++) {
                plain.set(row, value(tuples[row], row));
            }
        }
    }

    int badRow() {
        return row;
    }

    Column decoded() {
        return decoded;
    }

    Object value(byte[] tuple, int itsRow) {
        int start = starts[itsRow];
        int length = length(tuple, start);
        if (length == NULL_LENGTH) {
            return null;
        }
        return switch (form) {
            case BITS -> Column.box(bits(tuple, start, length), type);
            case DECIMAL -> decimal(tuple, start);
            case DATE -> date((int) INTS.get(tuple, start));
            case TIMESTAMP -> time((long) LONGS.get(tuple, start));
            case BYTES -> reader.read(Arrays.copyOfRange(tuple, start, start + length));
            case TEXT, PRINTED -> reader.read(new String(tuple, start, length, StandardCharsets.UTF_8));
        };
    }

    /** A value that does not fit its component is given as the server has it. */
    Object valueOrRaw(byte[] tuple, int itsRow) {
        try {
            return value(tuple, itsRow);
        } catch (BadValue e) {
            int start = starts[itsRow];
            byte[] raw = Arrays.copyOfRange(tuple, start, start + length(tuple, start));
            return switch (form) {
                case DECIMAL -> SPECIAL_SIGNS.get(new Numeric(tuple, start).sign());
                case TEXT, PRINTED -> new String(raw, StandardCharsets.UTF_8);
                default -> raw;
            };
        }
    }

    private static long bits(byte[] tuple, int start, int length) {
        return switch (length) {
            case Long.BYTES -> (long) LONGS.get(tuple, start);
            case Integer.BYTES -> (int) INTS.get(tuple, start);
            case Short.BYTES -> (short) SHORTS.get(tuple, start);
            default -> tuple[start];
        };
    }

    private static long span(byte[] tuple, int start, int length, ByteOutput texts) {
        texts.write(tuple, start, length);
        return Column.span(texts.position - length, texts.position);
    }

    private Object date(int day) {
        int slot = day & (KEPT_DATES - 1);
        if (keptDays[slot] != day || keptDates[slot] == null) {
            keptDays[slot] = day;
            keptDates[slot] = day == Integer.MIN_VALUE || day == Integer.MAX_VALUE
                    ? infinity(day)
                    : LocalDate.ofEpochDay(EPOCH_DAY + day);
        }
        return keptDates[slot];
    }

    private static long compactTime(long micros) {
        return micros > Long.MIN_VALUE / 2 && micros < Long.MAX_VALUE / 2 ? EPOCH_MICROS + micros : Compact.UNFIT;
    }

    private Object time(long micros) {
        if (micros == Long.MIN_VALUE || micros == Long.MAX_VALUE) {
            return infinity(micros);
        }
        Instant time = Instant.ofEpochSecond(EPOCH_SECOND).plus(micros, ChronoUnit.MICROS);
        return type == Instant.class ? time : LocalDateTime.ofInstant(time, ZoneOffset.UTC);
    }

    private Object infinity(long sign) {
        return reader.read(sign < 0 ? "-infinity" : "infinity");
    }

    /** A numeric as {@link BinaryCopy} writes it. */
    private record Numeric(byte[] tuple, int start) {
        int groups() {
            return (short) SHORTS.get(tuple, start) & 0xFFFF;
        }

        /** How many groups stand before the point. */
        int wholeGroups() {
            return (short) SHORTS.get(tuple, start + Short.BYTES) + 1;
        }

        int sign() {
            return (short) SHORTS.get(tuple, start + 2 * Short.BYTES) & 0xFFFF;
        }

        int scale() {
            return (short) SHORTS.get(tuple, start + 3 * Short.BYTES);
        }

        /** Zeros at the end are left out. */
        int group(int index) {
            return index < groups() ? (short) SHORTS.get(tuple, start + NUMERIC_HEADER + index * Short.BYTES) : 0;
        }
    }

    private static long compactDecimal(byte[] tuple, int start) {
        var number = new Numeric(tuple, start);
        int padding = Math.floorMod(-number.scale(), GROUP_DIGITS);
        int groups = number.wholeGroups() + (number.scale() + padding) / GROUP_DIGITS;
        if (groups > GROUPS_OF_LONG || number.sign() > NEGATIVE) {
            return Compact.UNFIT;
        }
        long digits = 0;
        for (int i = 0; i < groups; i++) {
            digits = digits * GROUP_BASE + number.group(i);
        }
        for (; padding > 0; padding--) {
            digits /= 10;
        }
        return Compact.decimal(number.sign() == NEGATIVE ? -digits : digits, number.scale());
    }

    private Object decimal(byte[] tuple, int start) {
        var number = new Numeric(tuple, start);
        if (number.sign() > NEGATIVE) {
            return reader.read(SPECIAL_SIGNS.get(number.sign()));
        }
        BigInteger digits = BigInteger.ZERO;
        for (int i = 0; i < number.groups(); i++) {
            digits = digits.multiply(BigInteger.valueOf(GROUP_BASE)).add(BigInteger.valueOf(number.group(i)));
        }
        return new BigDecimal(
                        number.sign() == NEGATIVE ? digits.negate() : digits,
                        (number.groups() - number.wholeGroups()) * GROUP_DIGITS)
                .setScale(number.scale());
    }
}
