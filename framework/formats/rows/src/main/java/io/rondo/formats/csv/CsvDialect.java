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
        /** It has rows that begin with #, such as numbers of orders. */
        HASH_ROWS,
        /** Most of its rows have values beyond the header's last name. */
        LONG_ROWS,
        /** It puts fields in quotes that need them, so its quotes are not text. */
        QUOTES,
        /** It has a row of several lines. */
        SEVERAL_LINES,
        /** The last column always has a value, so an empty field after it has not been pushed out of it. */
        FILLS_LAST_COLUMN
    }

    boolean has(Habit habit) {
        return habits.contains(habit);
    }

    /** Whether a line that does not fit the table is a comment. {@code #1002,oak, red} is a bad row. */
    boolean isComment(String line) {
        if (!has(Habit.COMMENTS) || !line.startsWith("#")) {
            return false;
        } else if (line.matches("(?s)#([#\\s].*)?")) {
            return true;
        }
        int delimiter = line.indexOf(syntax.delimiter());
        return !has(Habit.HASH_ROWS)
                && !Character.isDigit(line.charAt(1))
                && (delimiter < 0 || line.lastIndexOf(' ', delimiter) > 0);
    }

    /** Whether the file, and a line of it with wrong quotes, might be read with quotes as text. */
    boolean mayHaveNoQuotes(String line) {
        return !has(Habit.QUOTES)
                && line.chars().filter(each -> each == syntax.delimiter()).count()
                        < Math.max(usualWidth, header.width());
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
