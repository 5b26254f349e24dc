package io.rondo.formats.csv;

import io.rondo.formats.csv.CsvDialect.Habit;
import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.row.NumberStyle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Finds in the head of a file what its options leave open. It departs from RFC 4180 only on evidence that a file which
 * follows it would not have.
 */
final class DialectSearch {
    private final CsvHead head;
    private final CsvOptions options;
    private final CsvTable table;
    private final CsvHeader header;
    private CsvSyntax syntax;
    private List<Row> rows;

    private DialectSearch(CsvHead head, CsvOptions options, CsvTable table) throws IOException {
        this.head = head;
        this.options = options;
        this.table = table;
        header = table.header();
        syntax = table.syntax();
        rows = head.sample(syntax, table.firstRow());
    }

    /**
     * Passes over the lines that the options skip, and over Excel's line {@code sep=;}. Returns a syntax for each
     * delimiter that the file may have.
     */
    static List<CsvSyntax> begin(CsvHead head, CsvOptions options) throws IOException {
        if (options.multiline()) {
            head.allowManyLines();
        }
        int skip = options.gives(CsvOption.SKIP) ? Integer.parseInt(options.text(CsvOption.SKIP)) : 0;
        while (skip > 0 && head.skipLine()) {
            skip--;
        }
        CsvSyntax given = CsvSyntax.of(options);
        String first = head.hasLine(head.start()) ? head.line(head.start()) : "";
        String hint = first.startsWith("\"") ? first.replace("\"", "") : first;
        if (hint.regionMatches(true, 0, "sep=", 0, 4) && hint.matches("....[\\p{Punct}\t ][,;\t]*")) {
            head.skipLine();
            boolean usable = hint.charAt(4) != given.quote() && !options.gives(CsvOption.DELIMITER);
            return List.of(usable ? given.withDelimiter(hint.charAt(4)) : given);
        } else if (options.gives(CsvOption.DELIMITER)) {
            return List.of(given);
        }
        return (",".equals(options.text(CsvOption.DECIMAL)) ? given.withDelimiter(';') : given).withEachDelimiter();
    }

    /** Completes the dialect of a table by its first rows. */
    static CsvDialect complete(CsvHead head, CsvOptions options, CsvTable table) throws IOException {
        return new DialectSearch(head, options, options.isOn(CsvOption.LONG_ROWS) ? widened(head, table) : table)
                .dialect();
    }

    /** With nameless columns for the fields that the first rows have beyond the header, so that they count as evidence. */
    private static CsvTable widened(CsvHead head, CsvTable table) throws IOException {
        int widest = head.sample(table.syntax(), table.firstRow()).stream()
                .mapToInt(Row::width)
                .max()
                .orElse(0);
        return new CsvTable(table.syntax(), table.header().widenedTo(widest), table.names(), table.firstRow());
    }

    private CsvDialect dialect() throws IOException {
        if (!options.gives(CsvOption.TRIM) && !syntax.trims()) {
            findPadding();
        }
        if (options.leavesQuoteOpen() && syntax.quote() == '"' && !hasQuotedField()) {
            findOtherQuotes();
        }
        return new CsvDialect(
                options,
                syntax,
                header,
                head.position(table.firstRow()),
                head.linesBefore(table.firstRow()),
                usualWidth(),
                numbers(),
                habits());
    }

    private void take(CsvSyntax other) throws IOException {
        syntax = other;
        rows = head.sample(other, table.firstRow());
    }

    /** Spaces are padding if one follows each delimiter, even before a number or a quote. */
    private void findPadding() throws IOException {
        if (rows.isEmpty() || !String.join("\n", rows.get(0).raw()).contains("\n ")) {
            return;
        }
        boolean shown = false;
        for (Row row : head.sample(syntax.trimming(), table.firstRow())) {
            for (int i = 1; i < row.filledWidth(); i++) {
                String raw = row.raw().get(i);
                if (!raw.isEmpty() && !raw.startsWith(" ")) {
                    return;
                }
                shown |= !raw.isBlank() && (header.isTyped(i) || isIn(syntax.quote(), raw));
            }
        }
        if (shown) {
            take(syntax.trimming());
        }
    }

    private static boolean isIn(int quote, String raw) {
        String field = raw.strip();
        return field.length() > 1 && field.charAt(0) == quote && field.charAt(field.length() - 1) == quote;
    }

    private boolean hasQuotedField() {
        for (Row row : withNames()) {
            for (int i = 0; row.fault() == null && i < row.width(); i++) {
                if (row.raw().get(i).indexOf('"') >= 0 && isIn('"', row.raw().get(i))) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<Row> withNames() {
        List<Row> all = new ArrayList<>(rows);
        if (table.names() != null) {
            all.add(table.names());
        }
        return all;
    }

    /** For a file in which no field stands in double quotes. */
    private void findOtherQuotes() throws IOException {
        boolean apostrophes = false;
        boolean textAfterQuote = false;
        for (Row row : rows) {
            textAfterQuote |= row.fault() == RowParser.Fault.TEXT_AFTER_QUOTE && row.lines() == 1;
            for (String value : row.values()) {
                apostrophes |= value.startsWith("'");
            }
        }
        if (apostrophes && syntax.delimiter() != '\'') {
            List<Row> single = head.sample(syntax.withQuote('\''), table.firstRow());
            if ((misfits(single) == 0 && misfits(rows) > 0 && !hasSeveralLines(single)) || hasQuotedColumn(single)) {
                take(syntax.withQuote('\''));
                return;
            }
        }
        // Most files with tabs have no quoting, and a title may begin with a quote.
        CsvSyntax bare = syntax.withQuote(CsvSyntax.NONE);
        if (textAfterQuote && syntax.delimiter() == '\t' && misfits(head.sample(bare, table.firstRow())) == 0) {
            take(bare);
        }
    }

    private int misfits(List<Row> some) {
        int misfits = 0;
        for (Row row : some) {
            misfits += row.fits(header) ? 0 : 1;
        }
        return misfits;
    }

    private static boolean hasSeveralLines(List<Row> some) {
        for (Row row : some) {
            if (row.fault() == null && row.lines() > 1) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether all values of some column stand in single quotes, and they are more than one. In a column of text, that
     * counts only if the header or the shape of the rows agrees: RFC 4180 allows apostrophes around a text.
     */
    private boolean hasQuotedColumn(List<Row> single) {
        boolean textCounts = misfits(single) < misfits(rows) || hasQuotedName();
        for (int column = 0; column < header.namedWidth(); column++) {
            int values = 0;
            int quoted = 0;
            for (Row row : single) {
                String raw = row.fits(header) && row.lines() == 1 ? row.raw().get(column) : "";
                values += raw.isBlank() ? 0 : 1;
                quoted += isIn('\'', raw) ? 1 : 0;
            }
            if (quoted == values
                    && quoted > 1
                    && (textCounts || header.isTyped(column))
                    && 2 * misfits(single) < single.size()) {
                return true;
            }
        }
        return false;
    }

    /** A name that the record has with its apostrophes is not quoted. */
    private boolean hasQuotedName() {
        for (int column = 0; column < header.width(); column++) {
            if (!header.isRead(column) && isIn('\'', header.names().get(column))) {
                return true;
            }
        }
        return false;
    }

    /** It differs from the header's if most rows have more or fewer delimiters at their ends. */
    private int usualWidth() {
        int tried = header.width();
        for (Row row : rows) {
            if (row.width() != header.width() && row.width() != tried && row.fits(header)) {
                tried = row.width();
                int alike = 0;
                for (Row other : rows) {
                    alike += other.width() == tried && other.fits(header) ? 1 : 0;
                }
                if (2 * alike > rows.size()) {
                    return tried;
                }
            }
        }
        return header.width();
    }

    private NumberStyle numbers() {
        if (options.gives(CsvOption.DECIMAL)) {
            return options.text(CsvOption.DECIMAL).equals(",") ? NumberStyle.COMMA : NumberStyle.POINT;
        }
        var evidence = new MarkEvidence(syntax);
        evidence.add(numbersIn(rows, header, options));
        return evidence.style();
    }

    /** The values that may show the decimal mark. */
    static List<String> numbersIn(List<Row> rows, CsvHeader header, CsvOptions options) {
        List<String> numbers = new ArrayList<>();
        for (Row row : rows) {
            boolean isShort = row.fault() == null && row.width() < header.namedWidth();
            boolean read = isShort ? options.isOn(CsvOption.SHORT_ROWS) : row.fits(header);
            for (int column = 0; read && column < row.width(); column++) {
                if (header.showsDecimalMark(column)) {
                    numbers.add(row.values().get(column));
                }
            }
        }
        return numbers;
    }

    private Set<Habit> habits() {
        Set<Habit> habits = EnumSet.noneOf(Habit.class);
        if (table.names() != null
                && table.names().start() > head.start()
                && head.line(head.start()).startsWith("#")) {
            habits.add(Habit.COMMENTS);
        }
        if (rows.stream().anyMatch(row -> row.beginsWith('#') && row.fits(header))) {
            habits.add(Habit.HASH_ROWS);
        }
        if (2 * rows.stream().filter(row -> row.filledWidth() > header.width()).count() > rows.size()) {
            habits.add(Habit.LONG_ROWS);
        }
        if (hasSeveralLines(rows)) {
            habits.add(Habit.SEVERAL_LINES);
        }
        boolean fillsLast = !rows.isEmpty();
        for (Row row : withNames()) {
            fillsLast &= !row.fits(header) || row.filledWidth() >= header.namedWidth();
            for (int i = 0; row.fault() == null && row.lines() == 1 && i < row.width(); i++) {
                String value = row.values().get(i);
                boolean changed = value.length() < row.raw().get(i).length();
                if (changed
                        && isIn(syntax.quote(), row.raw().get(i))
                        && (row.start() < table.firstRow()
                                || value.indexOf(syntax.delimiter()) >= 0
                                || value.indexOf(syntax.quote()) >= 0)) {
                    habits.add(Habit.QUOTES);
                }
            }
        }
        if (fillsLast) {
            habits.add(Habit.FILLS_LAST_COLUMN);
        }
        return habits;
    }
}
