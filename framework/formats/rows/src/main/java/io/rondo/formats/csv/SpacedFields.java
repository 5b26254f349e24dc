package io.rondo.formats.csv;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A text with {@link #SEPARATOR} for each run of spaces and tabs between two fields, unless that is within quotes. */
final class SpacedFields extends RewrittenText {
    private static final Pattern FIELD = Pattern.compile("(?:\"[^\"]*+\")++|[^ \t]++");
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\.?\\d[\\d.]*([eE][-+]?\\d+)?");
    private static final int MAX_TITLES = 10;

    /** What some lines are. */
    enum Verdict {
        TABLE,
        /** A word and a number, as in "Pixel 8". */
        IN_DOUBT,
        NO_TABLE
    }

    private final int quote;
    private boolean lineBegun;
    private boolean fieldBegun;
    private boolean hasQuotes;
    private boolean quoted;

    SpacedFields(InputStream in, CsvSyntax syntax) {
        super(in);
        quote = syntax.quote();
    }

    @Override
    public int read() throws IOException {
        passByteOrderMark();
        int next = peek(0);
        if (!quoted && (next == ' ' || next == '\t')) {
            for (; next == ' ' || next == '\t'; next = peek(0)) {
                pass(1);
            }
            if (lineBegun && next >= 0 && next != '\n' && next != '\r') {
                fieldBegun = false;
                return SEPARATOR;
            }
        }
        pass(next < 0 ? 0 : 1);
        hasQuotes = fieldBegun ? hasQuotes : next == quote;
        quoted = next != '\n' && quoted != (hasQuotes && next == quote);
        lineBegun = next != '\n';
        fieldBegun = lineBegun;
        return next;
    }

    /**
     * Whether lines are a table of such fields, perhaps below a title, and not one column of names, addresses or sentences.
     *
     * @param lines without comments
     * @param delimiter the one that the file would have otherwise
     */
    static Verdict judge(List<String> lines, char delimiter) {
        List<List<String>> rows = lines.stream()
                .map(line ->
                        FIELD.matcher(line).results().map(MatchResult::group).toList())
                .toList();
        for (int top = 0; top < Math.min(MAX_TITLES, rows.size()); top++) {
            int width = rows.get(top).size();
            List<List<String>> table = rows.subList(top, rows.size()).stream()
                    .filter(row -> !row.isEmpty())
                    .toList();
            List<List<String>> even =
                    table.stream().filter(row -> row.size() == width).toList();
            if (width > 1
                    && even.size() > 2
                    && even.subList(0, 3).equals(table.subList(0, 3))
                    && 10 * even.size() >= 9 * table.size()) {
                List<String> own = lines.subList(top, lines.size());
                boolean aligned = 2
                                * own.stream()
                                        .filter(line -> line.strip().contains("  "))
                                        .count()
                        > table.size();
                long delimited = own.stream()
                        .filter(line -> line.indexOf(delimiter) >= 0)
                        .count();
                return 2 * delimited < table.size()
                        ? judge(even, aligned, top > 0 && !rows.get(top - 1).isEmpty())
                        : Verdict.NO_TABLE;
            }
        }
        return Verdict.NO_TABLE;
    }

    /** @param belowText whether a line stands right above the rows, which without a header may be the name of one column */
    private static Verdict judge(List<List<String>> rows, boolean aligned, boolean belowText) {
        int width = rows.get(0).size();
        List<List<String>> data = rows.subList(1, rows.size());
        List<Integer> ofNumbers = IntStream.range(0, width)
                .filter(column ->
                        2 * data.stream().filter(row -> isNumber(row, column)).count() > data.size())
                .boxed()
                .toList();
        boolean hasUnit = width == 2
                && ofNumbers.size() == 1
                && data.stream()
                                .map(row -> row.get(1 - ofNumbers.get(0)))
                                .distinct()
                                .count()
                        == 1;
        boolean hasHeader = ofNumbers.stream().anyMatch(column -> !isNumber(rows.get(0), column));
        if (!hasHeader && (belowText || (!aligned && 2 * ofNumbers.size() < width))) {
            return Verdict.NO_TABLE;
        } else if (aligned || width > 2 || ofNumbers.size() == width) {
            return Verdict.TABLE;
        }
        return hasUnit ? Verdict.NO_TABLE : Verdict.IN_DOUBT;
    }

    private static boolean isNumber(List<String> row, int column) {
        return NUMBER.matcher(row.get(column)).matches();
    }
}
