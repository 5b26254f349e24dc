package io.rondo.cli.copy;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Spells and digests the rows of one side of a {@link TablePair}, so that a row and its copy come out alike. Only the
 * columns that both sides have count. For one thread.
 */
final class ComparedRows {
    private static final long NULL = 0x5851F42D4C957F2DL;

    /** A decimal with at most this many digits fits a long. */
    private static final int LONG_DIGITS = 18;

    /**
     * @param position among the columns of this side
     * @param meaning what is done to a value first
     * @param type the one in which the sides are compared
     */
    private record Column(int position, UnaryOperator<Object> meaning, ColumnType type, Class<?> common) {
        Column(int position, UnaryOperator<Object> meaning, ColumnType type) {
            this(position, meaning, type, type instanceof ScalarType scalar ? scalar.javaClass() : Object.class);
        }

        Object in(Row row) {
            Object value = row.get(position);
            return value == null ? null : meaning.apply(value);
        }
    }

    private final CanonicalValues values = new CanonicalValues();
    private final List<Column> columns = new ArrayList<>();
    private final List<Column> key;

    ComparedRows(CopyArguments given, TablePair pair, boolean ofSource) {
        Map<String, String> names = pair.columns();
        Table copy = pair.copy().orElse(pair.source());
        Map<String, Shape> inSource = typesOf(pair.source());
        Map<String, Shape> inCopy = typesOf(copy);
        List<Shape.Member> common = new ArrayList<>();
        names.forEach((name, ofCopy) ->
                common.add(new Shape.Member(name, CanonicalValues.commonType(inSource.get(name), inCopy.get(ofCopy)))));
        List<RowType.Field> fields = common.isEmpty()
                ? List.of()
                : RowType.of(Shapes.schemaOf(common).rowClass()).fields();
        List<String> own = (ofSource ? pair.source() : copy).schema().names();
        names.forEach((name, ofCopy) -> columns.add(new Column(
                own.indexOf(ofSource ? name : ofCopy),
                pair.spellingOf(ofCopy)
                        .map(values::meaning)
                        .orElseGet(() -> values.meaning(given, inSource.get(name), inCopy.get(ofCopy), ofSource)),
                fields.get(columns.size()).type())));
        List<String> shared = List.copyOf(names.keySet());
        this.key = pair.key().isEmpty()
                ? columns
                : pair.key().stream().map(shared::indexOf).map(columns::get).toList();
    }

    private static Map<String, Shape> typesOf(Table table) {
        return Shapes.structOf(table.schema()).members().stream()
                .collect(Collectors.toMap(Shape.Member::name, Shape.Member::shape));
    }

    /** The row's primary key, or all its values if it has none. */
    String spellKey(Row row) {
        return key.stream()
                .map(column -> values.spell(column.in(row), column.type()))
                .collect(Collectors.joining(", "));
    }

    /** A whole number stands for itself, so that rows which come in the order of their keys are sorted already. */
    long digestOfKey(Row row) {
        return key.size() == 1
                        && key.get(0).in(row) instanceof Number number
                        && (number instanceof Long || number instanceof Integer)
                ? number.longValue()
                : digest(row, key);
    }

    long digest(Row row) {
        return digest(row, columns);
    }

    private long digest(Row row, List<Column> chosen) {
        long digest = 0;
        for (int i = 0; i < chosen.size(); i++) {
            Column column = chosen.get(i);
            digest = plus(digest, column.in(row), column.type(), column.common());
        }
        return digest;
    }

    /** The usual types are not spelt, since a mirror digests all rows in each run. */
    @SuppressWarnings("JavaLocalDateTimeGetNano") // with the epoch's second
    private long plus(long digest, Object stored, ColumnType type, Class<?> common) {
        Object value = stored == null || stored.getClass() == common ? stored : values.converted(stored, type);
        if (value == null) {
            return mixed(mixed(digest, NULL), NULL);
        } else if (value instanceof String text) {
            return plus(digest, text);
        } else if (value instanceof Number number) {
            return plus(digest, number, common == Double.class || common == Float.class);
        } else if (value instanceof Boolean flag) {
            return mixed(digest, flag ? 1 : 0);
        } else if (value instanceof Instant time) {
            return mixed(mixed(digest, time.getEpochSecond()), time.getNano());
        } else if (value instanceof LocalDateTime time) {
            return mixed(mixed(digest, time.toEpochSecond(ZoneOffset.UTC)), time.getNano());
        } else if (value instanceof LocalDate day) {
            return mixed(digest, day.toEpochDay());
        } else if (value instanceof UUID id) {
            return mixed(mixed(digest, id.getMostSignificantBits()), id.getLeastSignificantBits());
        }
        return plus(digest, values.spell(value, type));
    }

    /** A float counts as the decimal that it prints as, and a zero has no sign. */
    private static long plus(long digest, Number number, boolean floating) {
        if (floating) {
            double value = number instanceof Double wide ? wide : Double.parseDouble(number.toString());
            return mixed(digest, Double.doubleToLongBits(value + 0.0));
        } else if (number instanceof Long || number instanceof Integer || number instanceof Short) {
            return mixed(mixed(digest, number.longValue()), 0);
        } else if ((number instanceof Double || number instanceof Float) && !Double.isFinite(number.doubleValue())) {
            return plus(digest, number.toString());
        }
        BigDecimal given = number instanceof BigDecimal decimal ? decimal : new BigDecimal(number.toString());
        if (given.scale() >= 0 && given.precision() <= LONG_DIGITS) {
            long unscaled = given.scaleByPowerOfTen(given.scale()).longValue();
            int scale = given.scale();
            for (; scale > 0 && unscaled % 10 == 0; scale--) {
                unscaled /= 10;
            }
            return mixed(mixed(digest, unscaled), scale);
        }
        BigDecimal exact = given.stripTrailingZeros();
        int scale = Math.max(0, exact.scale());
        return exact.precision() - (long) Math.min(0, exact.scale()) <= LONG_DIGITS
                ? mixed(mixed(digest, exact.scaleByPowerOfTen(scale).longValue()), scale)
                : plus(digest, exact.toString());
    }

    /** Takes four characters at a time. The length keeps a text apart from the next value. */
    private static long plus(long start, String text) {
        long digest = mixed(start, text.length());
        long word = 0;
        for (int i = 0; i < text.length(); i++) {
            word = (word << Character.SIZE) | text.charAt(i);
            if (i % 4 == 3) {
                digest = mixed(digest, word);
            }
        }
        return mixed(digest, word);
    }

    /** A step of SplitMix64, in which each bit of the result depends on all bits of both arguments. */
    private static long mixed(long digest, long value) {
        long bits = (digest + 0x9E3779B97F4A7C15L) ^ value;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
