package io.rondo.formats.csv;

import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.text.OpenMark;
import io.rondo.formats.text.TextColumn;
import java.util.Arrays;

/** Parses the fields of one column of a file. It knows nulls and quotes, and leaves the rest to a TextColumn. */
final class CsvColumn {
    private static final int ASCII = 128;

    private final CsvScanner scanner;
    private final String name;
    private final int position;

    /** Whether a row may end with this column, or before it. */
    private final boolean mayEndRow;

    private final int quote;

    /** Whether a field without quotes is its own value. */
    private final boolean verbatim;

    private final byte[][] nullTexts;
    private final int longestNullText;
    private final boolean hasEmptyValue;
    private final CsvField field;
    private final Column column;
    private final TextColumn values;

    /** Whether a field that looks like a plain number or date is one. */
    private final boolean plainFirst;

    /** The values of the fields of one ASCII character that have been met, such as flags. Null if none are kept. */
    private final Object[] ofCharacter;

    private boolean hasCharacters;

    /**
     * @param openMark null if the dialect has the decimal mark
     * @param component the number of a field of the record, which the file has
     */
    CsvColumn(CsvScanner scanner, CsvDialect dialect, OpenMark openMark, int component, String name, Column column) {
        this.scanner = scanner;
        this.name = name;
        this.column = column;
        CsvHeader header = dialect.header();
        ScalarType type = header.type(component);
        position = header.position(component);
        mayEndRow = position >= dialect.fewestFields() - 1;
        quote = dialect.syntax().quote();
        verbatim = !dialect.syntax().trims() && !dialect.syntax().escapesBare();
        nullTexts = dialect.options().nullBytes();
        int longest = 0;
        for (byte[] text : nullTexts) {
            longest = Math.max(longest, text.length);
        }
        longestNullText = longest;
        hasEmptyValue = type.kind() == ScalarType.Kind.STRING || type.kind() == ScalarType.Kind.BYTES;
        field = new CsvField(dialect.syntax());
        values = new TextColumn(type, column, header.width(), dialect.numbers(), openMark);
        plainFirst = values.hasPlainForm()
                && "-.,0123456789".indexOf(quote) < 0
                && dialect.options().nullTexts().stream()
                        .allMatch(text -> text.chars().noneMatch(Character::isDigit));
        ofCharacter = column.objects == null || values.hasPlainForm() || values.holdsBytes() ? null : new Object[ASCII];
    }

    /** As {@link TextColumn#beginBatch}. */
    void beginBatch(long sliceBytes) {
        values.beginBatch(sliceBytes);
        hasCharacters &= column.objects != null;
    }

    /**
     * Begins to fill the column for some rows of the scanner's batch, and returns how many are left for {@link #parse}.
     *
     * @param keeps false if the values are only checked
     * @param bounds has room for two numbers a row
     * @param others gets the rows that are left
     */
    int parsePlain(byte[] bytes, int[] rows, int count, boolean keeps, int[] bounds, int[] others) {
        if (!plainFirst && !hasCharacters) {
            System.arraycopy(rows, 0, others, 0, count);
            return count;
        }
        for (int i = 0; i < count; i++) {
            int row = rows[i];
            boolean lacks = mayEndRow && position >= scanner.fields(row);
            bounds[2 * i] = lacks ? 0 : scanner.start(row, position);
            bounds[2 * i + 1] = lacks ? 0 : end(row);
        }
        if (hasCharacters) {
            return setCharacters(bytes, bounds, rows, count, others);
        }
        return keeps
                ? values.setPlain(bytes, bounds, rows, count, others)
                : values.checkPlain(bytes, bounds, rows, count, others);
    }

    private int setCharacters(byte[] bytes, int[] bounds, int[] rows, int count, int[] others) {
        int left = 0;
        for (int i = 0; i < count; i++) {
            int start = bounds[2 * i];
            Object value = isCharacter(bytes, start, bounds[2 * i + 1]) ? ofCharacter[bytes[start]] : null;
            column.objects[rows[i]] = value;
            others[left] = rows[i];
            left += value == null ? 1 : 0;
        }
        hasCharacters = left < count;
        return left;
    }

    private static boolean isCharacter(byte[] bytes, int start, int end) {
        return end - start == 1 && bytes[start] >= 0;
    }

    /** @param charset null if the whole batch is UTF-8 */
    void parse(byte[] bytes, int[] rows, int count, CsvCharset charset, BadRows badRows) {
        for (int i = 0; i < count; i++) {
            try {
                parse(bytes, rows[i], charset);
            } catch (BadValue e) {
                badRows.add(rows[i], e.in(name));
            }
        }
    }

    private int end(int row) {
        return mayEndRow ? scanner.end(row, position) : scanner.separator(row, position);
    }

    private void parse(byte[] text, int row, CsvCharset charset) {
        if (mayEndRow && position >= scanner.fields(row)) {
            column.set(row, null);
            return;
        }
        byte[] bytes = text;
        int start = scanner.start(row, position);
        int end = end(row);
        boolean literal = false;
        boolean asItStands = bytes[start] != quote && verbatim && charset == null;
        if (!asItStands) {
            field.set(bytes, start, end, scanner.mayHaveEscapes());
            if (charset != null) {
                field.recode(charset);
            }
            bytes = field.bytes;
            start = field.start;
            end = field.end;
            literal = field.literal;
        }
        if (end - start <= longestNullText && isNull(bytes, start, end, literal)) {
            column.set(row, null);
        } else {
            values.set(row, bytes, start, end);
            if (asItStands && ofCharacter != null && column.objects != null && isCharacter(bytes, start, end)) {
                ofCharacter[bytes[start]] = column.objects[row];
                hasCharacters = true;
            }
        }
    }

    private boolean isNull(byte[] bytes, int start, int end, boolean literal) {
        for (int i = 0; i < nullTexts.length && !literal; i++) {
            if (Arrays.equals(bytes, start, end, nullTexts[i], 0, nullTexts[i].length)) {
                return true;
            }
        }
        return start == end && !hasEmptyValue;
    }
}
