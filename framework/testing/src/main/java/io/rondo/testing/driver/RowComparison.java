package io.rondo.testing.driver;

import io.rondo.engine.executed.local.Rehearsals.Row;
import io.rondo.engine.recorded.reject.RowText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Compares the rows of two runs but for what no run promises: the order of the rows, the order of the values that a row
 * lists, and the rounding of sums.
 */
final class RowComparison {
    /** What {@code Object.toString} adds, a number with a fraction, a word with its sign, or any other character. */
    private static final Pattern TOKEN =
            Pattern.compile("(?<identity>@\\p{XDigit}{5,8}\\b)|(?<fraction>-?\\d+\\.\\d+(?:E-?\\d+)?)|-?\\w+|(?s:.)");

    private static final double DOUBLE_ERROR = 1e-9;
    private static final double FLOAT_ERROR = 1e-6;

    private RowComparison() {}

    /** The parts of a row: those that must be equal, and the numbers that may be rounded, each in ascending order. */
    private record Parts(int place, List<String> words, List<Double> fractions) {
        static Parts of(int place, Row row) {
            List<String> words = new ArrayList<>();
            List<Double> fractions = new ArrayList<>();
            for (Matcher token = TOKEN.matcher(row.key() + "\t" + row.value()); token.find(); ) {
                if (token.group("fraction") != null) {
                    fractions.add(Double.valueOf(token.group()));
                } else if (token.group("identity") == null) {
                    words.add(token.group());
                }
            }
            Collections.sort(words);
            Collections.sort(fractions);
            return new Parts(place, words, fractions);
        }

        boolean hasFractionsOf(Parts other) {
            return fractions.size() == other.fractions.size()
                    && IntStream.range(0, fractions.size())
                            .allMatch(i -> areClose(fractions.get(i), other.fractions.get(i)));
        }
    }

    /** A sum of numbers of both signs may be near 0, where its error is not in proportion to it. */
    private static boolean areClose(double one, double other) {
        double error = isFloat(one) && isFloat(other) ? FLOAT_ERROR : DOUBLE_ERROR;
        return Double.compare(one, other) == 0 || Math.abs(one - other) <= error * Math.max(1, Math.abs(one));
    }

    /** Whether a float is printed as this number. */
    private static boolean isFloat(double number) {
        return Double.compare(Double.parseDouble(Float.toString((float) number)), number) == 0;
    }

    /** Lines that name the first row that only one run has, and a row of the other with its key, if there is one. */
    static Optional<String> firstDifference(List<Row> expected, List<Row> found) {
        Map<List<String>, Deque<Parts>> unmatched = new HashMap<>();
        for (int place = 0; place < found.size(); place++) {
            Parts parts = Parts.of(place, found.get(place));
            unmatched
                    .computeIfAbsent(parts.words(), words -> new ArrayDeque<>())
                    .add(parts);
        }
        List<Row> missing = new ArrayList<>();
        for (Row row : expected) {
            Parts parts = Parts.of(0, row);
            Deque<Parts> alike = unmatched.getOrDefault(parts.words(), new ArrayDeque<>());
            alike.stream()
                    .filter(parts::hasFractionsOf)
                    .findFirst()
                    .ifPresentOrElse(alike::remove, () -> missing.add(row));
        }
        List<Row> extra = unmatched.values().stream()
                .flatMap(Deque::stream)
                .map(Parts::place)
                .sorted()
                .map(found::get)
                .toList();
        if (missing.isEmpty()) {
            return extra.stream().findFirst().map(row -> lines("no such row", text(row)));
        }
        Row first = missing.get(0);
        String other = extra.stream()
                .filter(row -> row.key().equals(first.key()))
                .findFirst()
                .or(() -> extra.stream().findFirst())
                .map(RowComparison::text)
                .orElse("no such row");
        return Optional.of(lines(text(first), other));
    }

    private static String lines(String expected, String found) {
        return "  expected: " + expected + "\n  found:    " + found;
    }

    private static String text(Row row) {
        return RowText.excerpt(row.key().isEmpty() ? row.value() : row.key() + " → " + row.value());
    }
}
