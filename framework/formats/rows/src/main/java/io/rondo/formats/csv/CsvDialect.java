package io.rondo.formats.csv;

import io.rondo.formats.row.NumberStyle;
import java.util.Set;

/**
 * How one file is read: what the options give, and what {@link DialectSearch} has found in its head.
 *
 * @param firstRow the position of the text after the header
 * @param linesBefore the lines before that position
 * @param usualWidth the number of fields that most rows have
 */
record CsvDialect(
        CsvOptions options,
        CsvSyntax syntax,
        CsvHeader header,
        long firstRow,
        long linesBefore,
        int usualWidth,
        NumberStyle numbers,
        Set<Habit> habits) {

    /** What the head shows of the file's writer. It settles rows that would be in doubt. */
    enum Habit {
        /** It begins with lines that have a # in front. */
        COMMENTS,
        /** It puts fields in quotes that need them, so its quotes are not text. */
        QUOTES,
        /** It has a row of several lines. */
        SEVERAL_LINES,
        /** The last column always has a value, so an empty field after it has not been pushed out of it. */
        FILLS_LAST_COLUMN,
        /** Too many rows for damage are neither UTF-8 nor Windows-1252, so those that pass as the latter are not. */
        OTHER_CHARSET
    }

    boolean has(Habit habit) {
        return habits.contains(habit);
    }

    boolean hasDecimalMark() {
        return numbers == NumberStyle.POINT || numbers == NumberStyle.COMMA;
    }

    /** The least number of fields of a row that is read. */
    int fewestFields() {
        return options.isOn(CsvOption.SHORT_ROWS) ? 1 : header.namedWidth();
    }

    /** Whether the lines of a slice cannot be told from rows without a look at what precedes them. */
    boolean needsEarlierLines() {
        return linesBefore > (options.header() ? 1 : 0) || has(Habit.SEVERAL_LINES);
    }
}
