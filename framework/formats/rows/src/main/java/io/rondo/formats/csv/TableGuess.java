package io.rondo.formats.csv;

import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.file.Note;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Guesses the table of a file from its shape, where no record names its columns. {@code rondo show}, {@code rondo
 * copy} and rows without a record rely on the guess; a job with a record uses {@link HeaderSearch}.
 */
final class TableGuess {
    private static final Pattern NUMBER_OR_TIME = Pattern.compile(" *[-+]?[.,]?\\d[-+\\d.,:/ eETZ]*");

    /** The same without codes such as 12E3, whose column may well have other letters. */
    private static final Pattern QUANTITY = Pattern.compile("(?!\\d+E\\d+$)" + NUMBER_OR_TIME.pattern());

    private static final Pattern YEAR = Pattern.compile(" *(1[89]|20)\\d\\d *");

    private static final Pattern DATE = Pattern.compile(" *\\d{1,4}([-./])\\d\\d?\\1\\d{1,4}([ T].*)?");

    private static final Pattern PLAIN_NUMBER = Pattern.compile(" *-?\\d+([.,]\\d+)? *");
    private static final Pattern NO_VALUE = Pattern.compile("(?i)\\s*(|\\?|NA|N/A|NULL|None|NaN|\\\\N)\\s*");
    private static final Pattern DECIMAL_COMMA = Pattern.compile("-?[\\d.]+(,\\d+)?");

    /** The most rows that are taken for a block of facts above the table. */
    private static final int MAX_FACTS = 20;

    /** More lines with several fields above a single column may be a table, and the column its remarks. */
    private static final int MAX_FACTS_ABOVE_A_COLUMN = 2;

    /** The fewest rows in which a frequent value stands. */
    private static final int FREQUENT = 3;

    private TableGuess() {}

    /** The rows of the head in one syntax, of which {@code alike} have the most frequent width. */
    private record Shape(CsvSyntax syntax, List<Row> rows, int width, int alike) {
        static Shape of(CsvHead head, CsvSyntax syntax) throws IOException {
            List<Row> rows = head.rows(syntax, head.start(), 1000, CsvText.SAMPLE_BYTES);
            Map<Integer, Integer> counts = new HashMap<>();
            int width = 1;
            int alike = 0;
            for (Row row : rows) {
                int count = row.width() > 1 && !isComment(row) ? counts.merge(row.width(), 1, Integer::sum) : 0;
                if (count > alike || (count == alike && count > 0 && row.width() > width)) {
                    width = row.width();
                    alike = count;
                }
            }
            return new Shape(syntax, rows, width, alike);
        }

        /** Numbers with decimal commas have as many commas in each row, so a comma loses a tie. */
        boolean beats(Shape other) {
            return alike > other.alike
                    || (alike == other.alike && alike > 0 && (other.syntax.delimiter() == ',' || width > other.width));
        }
    }

    /**
     * A title may have a label and its value, and between spaces it has words and a year. Above a table without a header,
     * a line with delimiters may be that header, or a row.
     */
    private static boolean mayBeRows(List<Row> above, CsvTable table, CsvOptions options) {
        boolean spaced = options.isOn(CsvOption.SPACES);
        long filled = above.stream().filter(row -> row.filledFields() > 1).count();
        return filled > (table.header().width() > 1 ? MAX_FACTS : MAX_FACTS_ABOVE_A_COLUMN)
                || above.stream().anyMatch(row -> {
                    long numbers = row.values().stream()
                            .filter(PLAIN_NUMBER.asMatchPredicate())
                            .count();
                    boolean isWide = !spaced && row.width() >= table.header().width();
                    return (row.filledFields() > 2 && (isWide || numbers > (spaced ? row.width() / 2 : 0)))
                            || (table.names() == null && row.width() > 1 && !spaced);
                });
    }

    /** A header may call its first column #. */
    private static boolean isComment(Row row) {
        return row.beginsWith('#')
                && row.values().get(0).strip().length() > 1
                && !row.values().get(0).matches("#\\d\\S*");
    }

    /**
     * @param hasHeader whether the user has said so
     * @param notes is told, in clauses, what is in doubt or left out
     */
    static CsvTable of(
            CsvHead head, CsvOptions options, List<CsvSyntax> syntaxes, boolean hasHeader, Consumer<Note> notes)
            throws IOException {
        Shape best = bestShape(head, syntaxes);
        CsvTable table = table(head, options, syntaxes.size() > 1, best, hasHeader);
        if (best.rows().isEmpty()) {
            return table;
        }
        int start = table.names() == null ? table.firstRow() : table.names().start();
        int line = Math.toIntExact(head.linesBefore(start) + 1);
        if (best.rows().get(0).start() < start) {
            List<Row> titles = best.rows().stream()
                    .filter(row -> row.start() < start && !isComment(row))
                    .toList();
            String above = "the lines above line " + line;
            String earlier =
                    "If the table begins earlier, give the number of lines above it, as in -D rondo.csv=skip=0";
            notes.accept(
                    mayBeRows(titles, table, options)
                            ? Note.refusal(above
                                    + " may be a title or a part of the table. To have them left out, use -D rondo.csv=skip="
                                    + (line - 1) + ". " + earlier)
                            : Note.notice(above + " are left out as a title. " + earlier));
        }
        if (options.header() && table.names() == null) {
            notes.accept(
                    Note.notice(
                            "line " + line
                                    + " is taken for a row, and not for a header. If it names the columns, use -D rondo.csv=header=true"));
        } else if (options.header() && !hasHeader) {
            Row names = head.row(best.syntax(), start);
            String choice = ". If it is a row, use -D rondo.csv=header=false, and otherwise -D rondo.csv=header=true";
            if (hasDateAboveDates(names, best.rows())) {
                notes.accept(Note.refusal("line " + line + " has a word above numbers, as a header does, and a date"
                        + " above dates, as a row does" + choice));
            } else if (isInDoubt(names, best.rows())) {
                notes.accept(Note.warning(
                        "line " + line + " is taken for the header, although little sets it apart" + choice));
            }
        }
        return table.names() == null || options.isOn(CsvOption.LONG_ROWS)
                ? table
                : withUnnamedFields(head, table, notes);
    }

    private static boolean isInDoubt(Row names, List<Row> rows) {
        return !namesNumbers(names, rows) || hasNumbers(names, rows);
    }

    private static boolean hasDateAboveDates(Row names, List<Row> rows) {
        List<Row> below = rows.subList(rows.indexOf(names) + 1, rows.size());
        return IntStream.range(0, names.width())
                .anyMatch(column ->
                        DATE.matcher(names.values().get(column)).matches() && holdsMostly(DATE, below, column));
    }

    /** Adds the columns that most rows have beyond the header, if any of those rows has a value there. */
    private static CsvTable withUnnamedFields(CsvHead head, CsvTable table, Consumer<Note> notes) throws IOException {
        List<Row> rows = head.sample(table.syntax(), table.firstRow());
        int named = table.header().width();
        int width = rows.isEmpty()
                ? 0
                : rows.stream().map(Row::width).sorted().toList().get(rows.size() / 2);
        List<Row> usual = rows.stream().filter(row -> row.width() == width).toList();
        if (named == 1
                || 2 * usual.size() <= rows.size()
                || usual.stream().noneMatch(row -> row.filledWidth() > named)) {
            return table;
        }
        List<String> names = new ArrayList<>(table.header().names());
        String last = ColumnNames.atPlace(named + 1);
        if (width == named + 1 && hasNamesOfRows(table.names(), usual)) {
            names = ColumnNames.numbered(names);
            names.add(0, ColumnNames.OF_ROW_NAMES);
            notes.accept(Note.notice(
                    "the rows have one field more than the header. It is taken to be the first, as R writes it. If it is"
                            + " the last, rename " + ColumnNames.OF_ROW_NAMES + " to " + last
                            + ", and check the types"));
        } else {
            IntStream.rangeClosed(named + 1, width)
                    .mapToObj(ColumnNames::atPlace)
                    .forEach(names::add);
            notes.accept(Note.warning("the rows have more fields than the header, and " + last
                    + " is the first without a name. If the" + " header lacks its first name instead, rename it to "
                    + ColumnNames.OF_ROW_NAMES + ", and check the types"));
        }
        return new CsvTable(table.syntax(), CsvHeader.of(names), table.names(), table.firstRow());
    }

    /** R quotes the header and the names of the rows, which all differ, but no numbers. */
    private static boolean hasNamesOfRows(Row header, List<Row> rows) {
        return header.beginsWith('"')
                && rows.stream()
                        .allMatch(row ->
                                row.beginsWith('"') && row.raw().stream().anyMatch(NUMBER_OR_TIME.asMatchPredicate()))
                && rows.stream().map(row -> row.values().get(0)).distinct().count() == rows.size();
    }

    private static Shape bestShape(CsvHead head, List<CsvSyntax> syntaxes) throws IOException {
        Shape usual = Shape.of(head, syntaxes.get(0));
        Shape best = usual;
        for (CsvSyntax syntax : syntaxes.subList(1, syntaxes.size())) {
            if (head.hasRead(syntax.delimiter())) {
                Shape shape = Shape.of(head, syntax);
                best = shape.beats(best) ? shape : best;
            }
        }
        // In a list of words, one may have a semicolon. A header above no rows is less likely.
        boolean onlyLast = best.alike() == 1
                && best.rows().size() > 1
                && best.rows().get(best.rows().size() - 1).width() > 1;
        return usual.alike() == 0 && (onlyLast || isOfSentences(best)) ? usual : best;
    }

    private static boolean isOfSentences(Shape shape) {
        return shape.rows().stream().filter(row -> !isComment(row)).count() > 4L * shape.alike();
    }

    private static CsvTable table(
            CsvHead head, CsvOptions options, boolean delimiterIsOpen, Shape best, boolean hasHeader)
            throws IOException {
        if (best.rows().isEmpty()) {
            return new CsvTable(best.syntax(), CsvHeader.of(List.of()), null, head.start());
        } else if (delimiterIsOpen && options.header() && isColumnWithDecimalCommas(best)) {
            Row name = best.rows().get(0);
            return new CsvTable(best.syntax().withDelimiter(';'), CsvHeader.of(name.values()), name, name.next());
        }
        int width = isOfSentences(best) ? 1 : best.width();
        Row first = options.gives(CsvOption.SKIP)
                ? best.rows().get(0)
                : withRowsAbove(firstOfTable(belowFacts(best.rows()), width), best.rows());
        CsvSyntax syntax = best.syntax();
        boolean isRow =
                syntax.delimiter() == CsvSyntax.HIVE ? !namesNumbers(first, best.rows()) : isData(first, best.rows());
        if (!options.header() || first.fault() != null || (!hasHeader && isRow)) {
            List<String> names = new ArrayList<>();
            while (names.size() < (first.fault() == null ? first.width() : width)) {
                names.add(ColumnNames.atPlace(names.size() + 1));
            }
            return new CsvTable(syntax, CsvHeader.of(names), null, first.start());
        }
        if (options.leavesQuoteOpen() && isInSingleQuotes(first, best.rows())) {
            syntax = syntax.withQuote('\'');
        }
        if (!options.gives(CsvOption.TRIM) && HeaderSearch.isPadded(head.row(syntax.trimming(), first.start()))) {
            syntax = syntax.trimming();
        }
        Row names = head.row(syntax, first.start());
        return new CsvTable(syntax, CsvHeader.of(names.values()), names, names.next());
    }

    /** A line that may be a row may have a text in apostrophes, so another value below it must have them too. */
    private static boolean isInSingleQuotes(Row names, List<Row> rows) {
        List<Row> below = rows.subList(rows.indexOf(names) + 1, rows.size());
        boolean agree = below.isEmpty()
                || below.stream()
                        .anyMatch(row -> row.beginsWith('\'')
                                && !row.values().get(0).equals(names.values().get(0)));
        return names.beginsWith('\'') && (namesNumbers(names, rows) || agree);
    }

    /** A spreadsheet that has semicolons between columns writes none for one column, and no quotes around 1,5. */
    private static boolean isColumnWithDecimalCommas(Shape shape) {
        List<Row> rows = shape.rows();
        return shape.syntax().delimiter() == ','
                && shape.width() == 2
                && rows.get(0).width() == 1
                && rows.get(0).next() == rows.get(1).start()
                && !isComment(rows.get(0))
                && rows.stream()
                        .skip(1)
                        .allMatch(row -> DECIMAL_COMMA
                                .matcher(String.join(",", row.raw()))
                                .matches());
    }

    /** Leaves out lines such as "Station,Oslo", if an empty line and names above numbers follow them. */
    private static List<Row> belowFacts(List<Row> rows) {
        for (int i = 1; i < Math.min(MAX_FACTS, rows.size() - 1); i++) {
            Row row = rows.get(i);
            if (row.start() > rows.get(i - 1).next()
                    && row.width() > 1
                    && namesNumbers(row, rows)
                    && !row.values().equals(rows.get(0).values())
                    && row.values().stream().noneMatch(NUMBER_OR_TIME.asMatchPredicate())
                    && !continuesTable(i, rows)) {
                return rows.subList(i, rows.size());
            }
        }
        return rows;
    }

    /** Whether the first row may be the header of a later one. A fact may have a word above numbers as well. */
    private static boolean continuesTable(int index, List<Row> rows) {
        int width = rows.get(index).width();
        if (rows.get(0).width() != width || !namesNumbers(rows.get(0), rows)) {
            return false;
        }
        List<Row> below = rows.subList(index + 1, rows.size());
        return index == 1
                ? !IntStream.range(0, width).allMatch(column -> holdsMostly(NUMBER_OR_TIME, below, column))
                : rows.subList(1, index).stream().anyMatch(row -> row.width() == width && !namesNumbers(row, rows));
    }

    /** In a table without a header, the first rows may have few values. */
    private static Row withRowsAbove(Row first, List<Row> rows) {
        int top = rows.indexOf(first);
        while (top > 0
                && isData(rows.get(top), rows)
                && isData(rows.get(top - 1), rows)
                && rows.get(top - 1).width() == first.width()) {
            top--;
        }
        return rows.get(top);
    }

    /** The first row that is as wide as most, and nearly as full as the fullest. Titles and groups of names are not. */
    private static Row firstOfTable(List<Row> rows, int width) {
        int fullest = rows.stream()
                .filter(row -> row.width() == width)
                .mapToInt(Row::filledFields)
                .max()
                .orElse(0);
        List<Row> table = rows.stream()
                .filter(row -> row.filledWidth() <= width && 3 * row.filledFields() >= 2 * fullest)
                .filter(row -> row.width() >= width || row.width() >= fullest)
                .toList();
        for (int i = 0; i < table.size(); i++) {
            if (!isComment(table.get(i))) {
                return isData(table.get(i), rows)
                        ? above(table.get(i), i > 0 ? table.get(i - 1) : null, rows)
                        : table.get(i);
            }
        }
        return rows.get(0);
    }

    /**
     * Where a table begins whose first regular row is data: with the last comment, or with the line right above, unless
     * that is one cell and so a title. A header that does not fit the rows must not vanish.
     */
    private static Row above(Row data, Row comment, List<Row> rows) {
        int index = rows.indexOf(data);
        Row before = index == 0 ? null : rows.get(index - 1);
        if (comment != null || before == null || before.next() != data.start() || isComment(before)) {
            return comment != null ? comment : data;
        }
        return before.fault() != null || before.filledFields() > 1 ? before : data;
    }

    /**
     * A row is data if it has numbers or a value that is frequent below, and has no word above any column of numbers. A code such as CR2 is no word.
     * A frequent row that names no numbers is data too, since all repeats of a header are left out.
     */
    private static boolean isData(Row first, List<Row> rows) {
        long copies =
                rows.stream().filter(row -> row.values().equals(first.values())).count();
        if (first.width() > 1 && copies > 1 && isLargeShare(copies, rows) && !namesNumbers(first, rows)) {
            return true;
        }
        return (hasNumbers(first, rows)
                        || hasDateAboveDates(first, rows)
                        || IntStream.range(0, first.width()).anyMatch(column -> isFrequent(first, column, rows)))
                && wordsAboveNumbers(first, rows).allMatch(word -> word.chars().anyMatch(Character::isDigit));
    }

    /** Whether a cell is a value of its column, as a label or a sign for null is. Repeats of a whole header do not count. */
    private static boolean isFrequent(Row row, int column, List<Row> rows) {
        String value = row.values().get(column);
        long others = rows.stream()
                .filter(other -> column < other.width()
                        && other.values().get(column).equals(value)
                        && !other.values().equals(row.values()))
                .count();
        return !value.isBlank() && others >= FREQUENT && isLargeShare(others, rows);
    }

    private static boolean isLargeShare(long count, List<Row> rows) {
        return 20 * count > rows.size();
    }

    /** Years may be names, and so may several dates above plain numbers. */
    private static boolean hasNumbers(Row first, List<Row> rows) {
        List<Row> below = rows.subList(rows.indexOf(first) + 1, rows.size());
        int dates = 0;
        for (int column = 0; column < first.width(); column++) {
            String value = first.values().get(column);
            if (DATE.matcher(value).matches() && holdsMostly(PLAIN_NUMBER, below, column)) {
                dates++;
            } else if (NUMBER_OR_TIME.matcher(value).matches()
                    && (!YEAR.matcher(value).matches() || holdsMostly(YEAR, below, column))) {
                return true;
            }
        }
        return dates == 1;
    }

    private static boolean namesNumbers(Row row, List<Row> rows) {
        return wordsAboveNumbers(row, rows).findAny().isPresent();
    }

    private static Stream<String> wordsAboveNumbers(Row row, List<Row> rows) {
        List<Row> below = rows.subList(rows.indexOf(row) + 1, rows.size());
        return IntStream.range(0, row.width())
                .filter(column ->
                        !NUMBER_OR_TIME.matcher(row.values().get(column)).matches()
                                && !NO_VALUE.matcher(row.values().get(column)).matches()
                                && holdsMostly(QUANTITY, below, column)
                                && !isFrequent(row, column, rows))
                .mapToObj(row.values()::get);
    }

    private static boolean holdsMostly(Pattern pattern, List<Row> rows, int column) {
        long matching = rows.stream()
                .filter(row -> column < row.width()
                        && pattern.matcher(row.values().get(column)).matches())
                .count();
        return 2 * matching > rows.size();
    }
}
