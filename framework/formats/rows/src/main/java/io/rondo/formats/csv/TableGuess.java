package io.rondo.formats.csv;

import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.row.BadValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Guesses the table of a file from its shape, where no record names its columns. That is good enough to show it to a
 * person; a job uses {@link HeaderSearch}.
 */
final class TableGuess {
    private static final Pattern NUMBER_OR_TIME = Pattern.compile(" *[-+]?[.,]?\\d[-+\\d.,:/ eETZ]*");
    private static final Pattern YEAR = Pattern.compile(" *(1[89]|20)\\d\\d *");

    private TableGuess() {}

    /** The rows of the head in one syntax, of which {@code alike} have the most frequent width. */
    private record Shape(CsvSyntax syntax, List<Row> rows, int width, int alike) {
        static Shape of(CsvHead head, CsvSyntax syntax) throws IOException {
            List<Row> rows = head.rows(syntax, head.start(), 1000, CsvText.GLANCE);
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

    /** A header may call its first column #. */
    private static boolean isComment(Row row) {
        return row.beginsWith('#') && row.values().get(0).strip().length() > 1;
    }

    static CsvTable of(CsvHead head, CsvOptions options, List<CsvSyntax> syntaxes) throws IOException {
        Shape best = null;
        for (CsvSyntax syntax : syntaxes) {
            Shape shape = Shape.of(head, syntax);
            best = best == null || shape.beats(best) ? shape : best;
        }
        if (best == null || best.rows().isEmpty()) {
            throw new BadValue("it has no rows");
        }
        long others = best.rows().stream().filter(row -> !isComment(row)).count() - best.alike();
        int width = others > 3L * best.alike() ? 1 : best.width(); // as in a list of sentences
        Row first = options.gives(CsvOption.SKIP) ? best.rows().get(0) : firstOfTable(best.rows(), width);
        CsvSyntax syntax = best.syntax();
        if (!options.header() || isData(first, best.rows())) {
            List<String> names = new ArrayList<>();
            while (names.size() < first.width()) {
                names.add("column" + (names.size() + 1));
            }
            return new CsvTable(syntax, CsvHeader.of(names), null, first.start());
        }
        if (!options.gives(CsvOption.QUOTE) && first.beginsWith('\'')) {
            syntax = syntax.withQuote('\'');
        }
        if (!options.gives(CsvOption.TRIM) && HeaderSearch.isPadded(head.row(syntax.trimming(), first.start()))) {
            syntax = syntax.trimming();
        }
        Row names = head.row(syntax, first.start());
        return new CsvTable(syntax, CsvHeader.of(names.values()), names, names.next());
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
                // Above a row of data, the last comment is the header.
                return i > 0 && isData(table.get(i), rows) ? table.get(i - 1) : table.get(i);
            }
        }
        return rows.get(0);
    }

    /** A row is data if it has numbers, and has no word above any column of numbers. Years may be names. */
    private static boolean isData(Row first, List<Row> rows) {
        List<Row> below = rows.subList(rows.indexOf(first) + 1, rows.size());
        int numbers = 0;
        int years = 0;
        for (int column = 0; column < first.width(); column++) {
            String value = first.values().get(column);
            if (NUMBER_OR_TIME.matcher(value).matches()) {
                numbers++;
                years += YEAR.matcher(value).matches() && !holdsMostly(YEAR, below, column) ? 1 : 0;
            } else if (!value.isBlank() && holdsMostly(NUMBER_OR_TIME, below, column)) {
                return false;
            }
        }
        return numbers > years;
    }

    private static boolean holdsMostly(Pattern pattern, List<Row> rows, int column) {
        long matching = rows.stream()
                .filter(row -> column < row.width()
                        && pattern.matcher(row.values().get(column)).matches())
                .count();
        return 2 * matching > rows.size();
    }
}
