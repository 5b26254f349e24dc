package io.rondo.benchmarks;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Compares the answers to a query, as CSV with a header in each part. The sort keys must agree row by row. Rows with
 * equal keys may come in any order, and where the limit cuts through them, any of them may be the ones that remain.
 *
 * @param sortKeys the names of the columns of ORDER BY
 * @param limit the number of LIMIT, or {@link Integer#MAX_VALUE}
 */
record AnswerComparison(List<String> sortKeys, int limit) implements Comparison {
    /** Relative. Sums of doubles depend on the order of their additions. */
    private static final double TOLERANCE = 1e-9;

    private static final Pattern INTEGER = Pattern.compile("-?\\d+");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");

    /** Returns the header and the rows. */
    @Override
    public List<String> summarize(Path output) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path part : ResultDigest.parts(output)) {
            Files.readAllLines(part).stream().skip(lines.isEmpty() ? 0 : 1).forEach(lines::add);
        }
        return lines;
    }

    @Override
    public boolean same(List<String> expected, List<String> actual) {
        List<List<String>> wanted = parse(expected);
        List<List<String>> found = parse(actual);
        if (wanted.isEmpty() || wanted.size() != found.size()) {
            return false;
        }
        List<String> header = wanted.remove(0);
        if (!header.containsAll(sortKeys) || found.remove(0).size() != header.size()) {
            return false;
        }
        List<List<String>> wantedKeys = keys(wanted, header);
        List<List<String>> foundKeys = keys(found, header);
        int firstTie = 0;
        for (int row = 0; row < wanted.size(); row++) {
            if (!sameFields(wantedKeys.get(row), foundKeys.get(row))) {
                return false;
            }
            int next = row + 1;
            if (next == wanted.size() || !sameFields(wantedKeys.get(row), wantedKeys.get(next))) {
                if (next != limit && !sameInAnyOrder(wanted.subList(firstTie, next), found.subList(firstTie, next))) {
                    return false;
                }
                firstTie = next;
            }
        }
        return true;
    }

    private static List<List<String>> parse(List<String> lines) {
        return new ArrayList<>(CsvReader.builder().ofCsvRecord(String.join("\n", lines)).stream()
                .map(CsvRecord::getFields)
                .toList());
    }

    private List<List<String>> keys(List<List<String>> rows, List<String> header) {
        return rows.stream()
                .map(row -> sortKeys.stream().map(header::indexOf).map(row::get).toList())
                .toList();
    }

    private static boolean sameInAnyOrder(List<List<String>> wanted, List<List<String>> found) {
        List<List<String>> unmatched = new ArrayList<>(found);
        for (List<String> row : wanted) {
            unmatched.stream()
                    .filter(other -> sameFields(row, other))
                    .findFirst()
                    .ifPresent(unmatched::remove);
        }
        return unmatched.isEmpty();
    }

    static boolean sameFields(List<String> one, List<String> other) {
        return IntStream.range(0, one.size()).allMatch(i -> sameField(one.get(i), other.get(i)));
    }

    private static boolean sameField(String one, String other) {
        if (!bothMatch(NUMBER, one, other) || bothMatch(INTEGER, one, other)) {
            return one.equals(other);
        }
        double number = Double.parseDouble(one);
        return Math.abs(number - Double.parseDouble(other)) <= TOLERANCE * Math.abs(number);
    }

    private static boolean bothMatch(Pattern pattern, String one, String other) {
        return pattern.matcher(one).matches() && pattern.matcher(other).matches();
    }
}
