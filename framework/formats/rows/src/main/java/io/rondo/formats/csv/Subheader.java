package io.rondo.formats.csv;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds rows of units or questions below a header: they have words wherever the other rows have numbers or dates. */
final class Subheader {
    static final int MAX_ROWS = 4;
    private static final int COMPARED_ROWS = 200;

    /** Among many names, one may look like a value, as 85+ does. */
    private static final int WORDS_PER_VALUE = 4;

    private static final Pattern MISSING =
            Pattern.compile("(?i)\\s*(|[?.*]+|--?|[(<\\[#]?(NA|N/A|n\\.a\\.|NULL|None|NaN|\\\\N)[)>\\]]?)\\s*");

    /** A number or a time, also with a symbol, as in $5 and <0.1. */
    private static final Pattern VALUE = Pattern.compile("(?s)(?=.*\\d)[\\P{L}eETZ]*");

    /** A unit in brackets, a question, or a ruler. */
    private static final Pattern LABEL = Pattern.compile("(?s)\\s*(\\(.*\\)|\\[.*]|.*[?\uFF1F]|-{3,})\\s*");

    private Subheader() {}

    static boolean isMissing(String text) {
        char first = text.isEmpty() ? ' ' : text.charAt(0);
        return (!Character.isLetterOrDigit(first) || first == 'n' || first == 'N')
                && MISSING.matcher(text).matches();
    }

    /** How many of the rows below a header are no data. */
    static int rowsOf(List<List<String>> rows) {
        for (int count = Math.min(MAX_ROWS, rows.size() - 2); count > 0; count--) {
            if (describes(rows.subList(0, count), rows.subList(count, Math.min(COMPARED_ROWS, rows.size())))) {
                return count;
            }
        }
        return 0;
    }

    /** One word may stand for a missing value. Two different ones do not, nor does one in a row without its first cell. */
    private static boolean describes(List<List<String>> top, List<List<String>> data) {
        boolean certain = false;
        for (List<String> row : top) {
            Set<String> words = new HashSet<>();
            List<Integer> others = new ArrayList<>();
            for (int column = 0; column < row.size(); column++) {
                String text = row.get(column);
                if (isMissing(text)) {
                    continue;
                } else if (!VALUE.matcher(text).matches()
                        && holdsValues(data, column)
                        && !cells(data, column).contains(text)) {
                    words.add(text);
                } else {
                    others.add(column);
                }
            }
            if (words.isEmpty()
                    || words.size()
                            <= WORDS_PER_VALUE
                                    * others.stream()
                                            .filter(column -> holdsValues(data, column))
                                            .count()) {
                return false;
            }
            certain |= words.size() > 1
                    || words.stream().anyMatch(LABEL.asMatchPredicate())
                    || (isMissing(row.get(0)) && cells(data, 0).size() == data.size());
        }
        return certain;
    }

    private static boolean holdsValues(List<List<String>> data, int column) {
        int values = 0;
        int words = 0;
        for (int row = 0; row < data.size() && 5 * words <= data.size(); row++) {
            String text = column < data.get(row).size() ? data.get(row).get(column) : "";
            if (VALUE.matcher(text).matches()) {
                values++;
            } else if (!isMissing(text)) {
                words++;
            }
        }
        return values > 1 && values >= 4 * words;
    }

    private static List<String> cells(List<List<String>> data, int column) {
        return data.stream()
                .filter(row -> column < row.size() && !isMissing(row.get(column)))
                .map(row -> row.get(column))
                .toList();
    }
}
