package io.rondo.formats.text;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.Losses;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * Fills a column from texts in UTF-8. The usual forms of numbers and times are read from their bytes. All else goes to
 * {@link ScalarType#parse}, so that alone decides what is valid, and words the refusals.
 */
public final class TextColumn {
    /** How many bytes an array must have after a text, since whole words are read. They may hold anything. */
    public static final int PADDING = ValueCache.KEY_BYTES;

    private static final int SHORT_SLICE = 128 << 10;

    /** The quick way that is tried for a text. */
    private enum Route {
        WHOLE,
        DOUBLE,
        FLOAT,
        DECIMAL,
        DATE,
        TIMESTAMP,
        CACHED,
        NONE
    }

    private final ScalarType type;
    private final Column column;
    private final Route route;
    private final long maxWhole;
    private final NumberStyle style;

    /** Null unless the values are numbers whose decimal mark is yet to be found. */
    private final OpenMark openMark;

    private final boolean pointInDoubt;
    private final PlainNumber number;
    private final ValueCache cache;

    /** The form that the column is yet to get, or null. */
    private Compact compact;

    /** @param columns how many columns are read beside each other */
    public TextColumn(ScalarType type, Column column, int columns) {
        this(type, column, columns, NumberStyle.USUAL, null);
    }

    /** @param openMark null if the style says all that can be known */
    public TextColumn(ScalarType type, Column column, int columns, NumberStyle style, OpenMark openMark) {
        this.type = type;
        this.column = column;
        this.style = style;
        this.openMark =
                Number.class.isAssignableFrom(type.javaClass()) && type.numberStyle(style) == style ? openMark : null;
        pointInDoubt = this.openMark != null || style == NumberStyle.SEMICOLONS;
        number = new PlainNumber(style == NumberStyle.COMMA ? ',' : '.', !type.isStrict());
        route = hasPattern() ? Route.CACHED : route(type);
        maxWhole = switch (type.kind()) {
            case BYTE -> Byte.MAX_VALUE;
            case SHORT -> Short.MAX_VALUE;
            case INT -> Integer.MAX_VALUE;
            default -> Long.MAX_VALUE;
        };
        cache = route == Route.CACHED || route == Route.DATE || route == Route.TIMESTAMP
                ? new ValueCache(this::valueOrProblem, columns)
                : null;
        compact = hasPattern() || column.objects == null ? null : Compact.of(type.javaClass());
    }

    private static Route route(ScalarType type) {
        return switch (type.kind()) {
            case BYTE, SHORT, INT, LONG -> Route.WHOLE;
            case DOUBLE -> Route.DOUBLE;
            case FLOAT -> type.isLossless() ? Route.CACHED : Route.FLOAT; // the quick way rounds
            case DECIMAL -> type.javaClass() == BigDecimal.class ? Route.DECIMAL : Route.CACHED;
            case DATE -> Route.DATE;
            case INSTANT, LOCAL_DATE_TIME -> Compact.of(type.javaClass()) != null ? Route.TIMESTAMP : Route.CACHED;
            case BYTES -> Route.NONE; // rows must not share an array
            default -> Route.CACHED;
        };
    }

    /**
     * Begins a batch. Decimals and times are {@linkplain Column#compact compact} from the first one on. Texts are shared strings for
     * as long as they repeat, and compact after that.
     *
     * @param sliceBytes the length of all that this column is read from; a short slice ends before shared strings would pay
     */
    public void beginBatch(long sliceBytes) {
        if (compact != null && (compact != Compact.TEXT || cache.isOff() || sliceBytes < SHORT_SLICE)) {
            column.makeCompact(compact);
            compact = null;
        }
        column.clear();
    }

    public boolean holdsStrings() {
        return type.kind() == ScalarType.Kind.STRING && !hasPattern();
    }

    public boolean hasPattern() {
        return !type.pattern().isEmpty();
    }

    public boolean holdsBytes() {
        return type.kind() == ScalarType.Kind.BYTES;
    }

    /** Sets a row to the value of a text. Throws {@link BadValue} if it has none. */
    public void set(int row, byte[] bytes, int start, int end) {
        if (column.compact == Compact.TEXT && end - start <= Compact.MAX_TEXT) {
            int first = column.packed.position;
            column.packed.write(bytes, start, end - start);
            column.setNumber(row, Column.span(first, column.packed.position));
        } else if (route == Route.CACHED) {
            column.set(row, cached(bytes, start, end));
        } else if (route == Route.DATE) {
            LocalDate date = PlainTimes.date(bytes, start, end);
            column.objects[row] = date != null ? date : cached(bytes, start, end);
        } else if (route == Route.TIMESTAMP) {
            if (!setTimestamp(row, bytes, start, end)) {
                column.set(row, cached(bytes, start, end));
            }
        } else if (!number.read(bytes, start, end) || !setNumber(row)) {
            column.set(row, parse(bytes, start, end));
        }
    }

    /** Whether {@link #setPlain} may set any row. */
    public boolean hasPlainForm() {
        return route != Route.CACHED && route != Route.NONE;
    }

    /**
     * Sets the rows whose texts are plain numbers, dates or timestamps, and returns how many others there are. Its loops know
     * nothing of other forms or of failures, so they are compiled alike however many bad rows a file has.
     *
     * @param bounds the start and the end of the text of each listed row
     * @param others gets the rows that are left for {@link #set}
     */
    public int setPlain(byte[] bytes, int[] bounds, int[] rows, int count, int[] others) {
        return switch (route) {
            case DATE -> setDates(bytes, bounds, rows, count, others);
            case TIMESTAMP -> setTimestamps(bytes, bounds, rows, count, others);
            default -> setNumbers(bytes, bounds, rows, count, others);
        };
    }

    /** Like {@link #setPlain}, but need not make the values. */
    public int checkPlain(byte[] bytes, int[] bounds, int[] rows, int count, int[] others) {
        return switch (route) {
            case DATE -> checkDates(bytes, bounds, rows, count, others);
            case TIMESTAMP -> setTimestamps(bytes, bounds, rows, count, others);
            default -> checkNumbers(bytes, bounds, rows, count, others);
        };
    }

    private static int checkDates(byte[] bytes, int[] bounds, int[] rows, int count, int[] others) {
        int left = 0;
        for (int i = 0; i < count; i++) {
            if (!PlainTimes.isCommonDate(bytes, bounds[2 * i], bounds[2 * i + 1])) {
                others[left++] = rows[i];
            }
        }
        return left;
    }

    private int checkNumbers(byte[] bytes, int[] bounds, int[] rows, int count, int[] others) {
        boolean takesFewDigits = route == Route.WHOLE && maxWhole >= Integer.MAX_VALUE && !type.isStrict();
        int left = 0;
        for (int i = 0; i < count; i++) {
            int start = bounds[2 * i];
            int end = bounds[2 * i + 1];
            boolean valid = (takesFewDigits && PlainNumber.isFewDigits(bytes, start, end))
                    || (number.read(bytes, start, end) && (route == Route.DECIMAL ? isCertain() : setNumber(rows[i])));
            if (!valid) {
                others[left++] = rows[i];
            }
        }
        return left;
    }

    private int setNumbers(byte[] bytes, int[] bounds, int[] rows, int count, int[] others) {
        int left = 0;
        for (int i = 0; i < count; i++) {
            if (!number.read(bytes, bounds[2 * i], bounds[2 * i + 1]) || !setNumber(rows[i])) {
                others[left++] = rows[i];
            }
        }
        return left;
    }

    private int setDates(byte[] bytes, int[] bounds, int[] rows, int count, int[] others) {
        int left = 0;
        for (int i = 0; i < count; i++) {
            LocalDate date = PlainTimes.date(bytes, bounds[2 * i], bounds[2 * i + 1]);
            column.objects[rows[i]] = date;
            others[left] = rows[i];
            left += date == null ? 1 : 0;
        }
        return left;
    }

    private int setTimestamps(byte[] bytes, int[] bounds, int[] rows, int count, int[] others) {
        int left = 0;
        for (int i = 0; i < count; i++) {
            if (!setTimestamp(rows[i], bytes, bounds[2 * i], bounds[2 * i + 1])) {
                others[left++] = rows[i];
            }
        }
        return left;
    }

    private boolean setTimestamp(int row, byte[] bytes, int start, int end) {
        Instant time = column.compact == null ? null : PlainTimes.instant(bytes, start, end);
        return time != null
                && (!type.isLossless() || keepsZone(bytes, end))
                && setCompact(row, Compact.micros(time.getEpochSecond(), time.getNano()));
    }

    private boolean setCompact(int row, long value) {
        column.setNumber(row, value);
        return value != Compact.UNFIT;
    }

    private Object cached(byte[] bytes, int start, int end) {
        Object value = cache.get(bytes, start, end);
        if (value instanceof BadValue problem) {
            throw problem;
        }
        return value;
    }

    /** Bad texts repeat too, such as 0000-00-00, and it takes longest to rule out all forms. */
    private Object valueOrProblem(byte[] bytes, int start, int end) {
        try {
            return parse(bytes, start, end);
        } catch (BadValue e) {
            return e;
        }
    }

    private boolean setNumber(int row) {
        if (!isCertain()) {
            return false;
        } else if (route == Route.DOUBLE) {
            double value = number.toDouble();
            column.setNumber(row, Double.doubleToRawLongBits(value));
            return !Double.isNaN(value)
                    && (!type.isStrict() || number.suitsDouble())
                    && !(type.isLossless() && number.isRounded(value));
        } else if (route == Route.WHOLE && number.isWhole(maxWhole)) {
            column.setNumber(row, number.unscaled());
        } else if (route == Route.DECIMAL && column.compact != null) {
            return setCompact(row, number.toCompact());
        } else if (route == Route.DECIMAL) {
            column.objects[row] = number.toDecimal();
        } else if (route == Route.FLOAT && number.isShortFloat()) {
            column.setNumber(row, Float.floatToRawIntBits(number.toFloat()));
        } else {
            return false;
        }
        return true;
    }

    /** Whether the number that has just been read has one meaning. */
    private boolean isCertain() {
        return !pointInDoubt || !number.hasDecimals() || pointIsMark();
    }

    private boolean pointIsMark() {
        if (openMark == null) {
            return !number.mayBeGrouped();
        }
        return number.mayBeGrouped() ? openMark.isPoint() : !openMark.isComma();
    }

    private Object parse(byte[] bytes, int start, int end) {
        Object value = hasPattern() ? null : plain(bytes, start, end);
        if (value != null && (!type.isLossless() || (!Losses.hasNanos(value) && keepsZone(bytes, end)))) {
            return value;
        }
        String text = Utf8.decode(bytes, start, end - start);
        return openMark == null ? type.parse(text, style) : openMark.parse(type, text);
    }

    /** Whether a {@link #plain} time surely has lost no offset, and gained no zone. */
    private boolean keepsZone(byte[] bytes, int end) {
        return switch (type.kind()) {
            case INSTANT -> PlainTimes.endsInUtc(bytes, end);
            case LOCAL_DATE_TIME -> !PlainTimes.endsInZone(bytes, end);
            default -> true;
        };
    }

    private Object plain(byte[] bytes, int start, int end) {
        return switch (type.kind()) {
            case STRING -> Utf8.decode(bytes, start, end - start);
            case TIME -> PlainTimes.time(bytes, start, end);
            case INSTANT -> PlainTimes.instant(bytes, start, end);
            case LOCAL_DATE_TIME -> inUtc(PlainTimes.instant(bytes, start, end));
            default -> null;
        };
    }

    private static LocalDateTime inUtc(Instant time) {
        return time == null ? null : LocalDateTime.ofEpochSecond(time.getEpochSecond(), time.getNano(), ZoneOffset.UTC);
    }
}
