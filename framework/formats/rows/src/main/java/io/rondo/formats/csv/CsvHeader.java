package io.rondo.formats.csv;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The columns of a file, and where the fields of a record are among them. */
final class CsvHeader {
    private final List<String> names;
    private final int[] positions;
    private final List<ScalarType> types;

    /** By column: the type that the record reads it as, or null. */
    private final ScalarType[] read;

    private CsvHeader(List<String> names, int[] positions, List<ScalarType> types) {
        this.names = names;
        this.positions = positions;
        this.types = types;
        read = new ScalarType[names.size()];
        for (int field = 0; field < positions.length; field++) {
            if (positions[field] >= 0) {
                read[positions[field]] = types.get(field);
            }
        }
    }

    /** Throws {@link BadValue} if a field has no column, or two. */
    static CsvHeader of(List<String> names, RowType<?> type) {
        return new CsvHeader(names, type.positionsIn(names), type.scalars("CSV"));
    }

    /** For a file that is read without a record. */
    static CsvHeader of(List<String> names) {
        return new CsvHeader(names, new int[0], List.of());
    }

    /**
     * For a file without a header, whose columns are the record's components.
     *
     * @param all false if it lacks those that its directories give
     */
    static CsvHeader implied(RowType<?> type, boolean all) {
        int[] positions = new int[type.fields().size()];
        int width = 0;
        for (int field = 0; field < positions.length; field++) {
            positions[field] = all || !type.hasDefault(field) ? width++ : -1;
        }
        return new CsvHeader(Collections.nCopies(width, "?"), positions, type.scalars("CSV"));
    }

    /** The same with at least this many columns. The added ones have no names. */
    CsvHeader widenedTo(int width) {
        List<String> all = new ArrayList<>(names);
        all.addAll(Collections.nCopies(Math.max(0, width - names.size()), ""));
        return new CsvHeader(all, positions, types);
    }

    List<String> names() {
        return names;
    }

    /** The number of fields in each row. */
    int width() {
        return read.length;
    }

    /** The number of columns up to the last that has a name. */
    int namedWidth() {
        int width = width();
        while (width > 1 && names.get(width - 1).isBlank() && read[width - 1] == null) {
            width--;
        }
        return width;
    }

    /** The column of a record's field; -1 if the file lacks it. */
    int position(int field) {
        return positions[field];
    }

    ScalarType type(int field) {
        return types.get(field);
    }

    /** How many of the record's fields have a column. */
    int matches() {
        int matches = 0;
        for (int position : positions) {
            matches += position < 0 ? 0 : 1;
        }
        return matches;
    }

    boolean isRead(int column) {
        return column < read.length && read[column] != null;
    }

    /** Whether the record reads a column as something other than text. */
    boolean isTyped(int column) {
        return isRead(column)
                && read[column].kind() != ScalarType.Kind.STRING
                && read[column].javaClass() != Character.class;
    }

    boolean isNumber(int column) {
        return isRead(column) && Number.class.isAssignableFrom(read[column].javaClass());
    }

    /** Whether the column has numbers with the file's decimal mark. One with a pattern may have its own. */
    boolean showsDecimalMark(int column) {
        return isNumber(column) && read[column].pattern().isEmpty();
    }

    /** Whether the record can hold a row of empty fields. */
    boolean holdsNulls() {
        for (int column = 0; column < read.length; column++) {
            if (isTyped(column) && !read[column].nullable()) {
                return false;
            }
        }
        return true;
    }

    /** Whether the record can hold a null in the only column. */
    boolean holdsEmptyLine() {
        return read[0] == null || read[0].nullable();
    }

    /** Whether a row may equal the names. In a list of words, one may be the name of the list, and pandas names columns by numbers. */
    boolean mayBeRow() {
        return (width() == 1 && !isTyped(0)) || evidenceOfRow(names) > 0;
    }

    /** How many values show by their types that they are a row of the record; -1 if they cannot be one. */
    int evidenceOfRow(List<String> values) {
        int evidence = values.size() == width() ? 0 : -1;
        for (int column = 0; column < width() && evidence >= 0; column++) {
            if (isTyped(column) && !values.get(column).isBlank()) {
                evidence = fits(values.get(column), read[column]) ? evidence + 1 : -1;
            }
        }
        return evidence;
    }

    private static boolean fits(String value, ScalarType type) {
        try {
            var unused = type.parse(value, NumberStyle.USUAL);
            return true;
        } catch (BadValue e) {
            return e.isAmbiguous();
        }
    }
}
