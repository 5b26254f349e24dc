package io.rondo.formats.csv;

import io.rondo.formats.row.NumberStyle;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds out whether a table's last row holds the totals of the rows above it. It is given that row, and then all rows
 * from the first on. In ordinary data the sums soon pass the row's numbers, so that few rows are needed. For one thread.
 */
public final class Totals {
    /** So many rows at the end are searched, since remarks may follow the totals. */
    public static final int LAST_ROWS = RowCheck.MAX_FOOTER_LINES + 1;

    private static final Pattern SYMBOLS = Pattern.compile("[\\p{Sc}\\p{Z}%'\u2019]");
    private static final Pattern NUMBER = Pattern.compile("[-+]?[\\d.,]{1,40}([eE][-+]?\\d{1,2})?");

    private static final int MAX_PLAIN_LENGTH = 20;

    /** So many rows are added up in any case. */
    private static final int FIRST_ROWS = 100;

    /** The share of a total that rounding may explain. */
    private static final double ROUNDING = 0.01;

    /** The points that rule out chance. 1, 2 and 3 have none, and 10, 20, 30 and 60 have two. */
    private static final int ENOUGH = 3;

    /** For a row that nothing else sets apart, and that a program's record reads. One of thousands of small files adds up by chance. */
    private static final int ENOUGH_FOR_RECORD = 6;

    private final boolean ofRecord;
    private final List<String> last;
    private final NumberStyle style;
    private final List<Sum> sums;
    private long rows;
    private long previousLine;
    private int gaps;

    /** The line of the totals; 0 unless they have passed, with nothing but remarks after them. */
    private long found;

    private int footer;
    private boolean belowGap;

    /** A column of the rows so far, beside its cell in the last row. */
    private final class Sum {
        final String cell;

        /** Null unless the cell has a number other than 0. */
        final BigDecimal total;

        double sum;
        double least;
        double most;
        long addends;
        boolean anyEmpty;
        boolean anyWord;

        Sum(String cell) {
            this.cell = cell;
            total = number(cell, style);
        }

        void add(String text) {
            anyEmpty = anyEmpty || Subheader.isMissing(text);
            anyWord = anyWord || isWord(text);
            BigDecimal number = total == null ? null : number(text, style);
            if (number != null) {
                sum += number.doubleValue();
                least = Math.min(least, number.doubleValue());
                most = Math.max(most, number.doubleValue());
                addends++;
            }
        }

        boolean isLabel() {
            return isWord(cell) && !anyWord && !anyEmpty;
        }

        boolean isUnusual() {
            return isLabel() || (Subheader.isMissing(cell) && !anyEmpty);
        }

        boolean doubles() {
            return total.doubleValue() == 2 * most;
        }

        boolean mayAddUp() {
            return addends > 0
                    && (Math.abs(sum) <= (1 + ROUNDING) * Math.abs(total.doubleValue())
                            || (least < 0 && most > 0 && sums.stream().anyMatch(Sum::isUnusual)));
        }

        /** A point for each digit and each further addend of a sum that is right; -1 for any other number. */
        long points() {
            double size = Math.abs(total.doubleValue());
            double error = Math.abs(sum - total.doubleValue());
            double largest = Math.max(most, -least);
            boolean exact = error <= 1e-9 * size;
            double rounding =
                    Math.min(ROUNDING * size, (addends + 1) * total.ulp().doubleValue() / 2);
            if (addends < 2 || !(exact || (error <= rounding && size > (1 + ROUNDING) * largest))) {
                return -1;
            } else if (addends == 2 && Math.abs(2 * size - 3 * largest) <= 1e-9 * size) { // it counts on
                return 0;
            } else if (size == largest) { // values repeat, so its digits say nothing
                return 0;
            }
            return total.stripTrailingZeros().precision() - (exact ? 0 : 1) + (size > largest ? addends - 2 : 0);
        }
    }

    private Totals(List<String> last, NumberStyle style, boolean ofRecord) {
        this.ofRecord = ofRecord;
        this.last = last;
        this.style = style;
        sums = last.stream().map(Sum::new).toList();
    }

    /**
     * Empty if none of a table's last rows can hold totals, or the options say that they are data.
     *
     * @param ofRecord whether a program has declared the types
     */
    public static Optional<Totals> among(
            List<List<String>> end, CsvOptions options, NumberStyle style, boolean ofRecord) {
        List<List<String>> left = new ArrayList<>(end);
        left.removeIf(row -> isRemark(row, style));
        return left.isEmpty() || options.isOn(CsvOption.KEEP_TOTALS)
                ? Optional.empty()
                : Optional.of(new Totals(left.get(left.size() - 1), style, ofRecord))
                        .filter(totals -> totals.sums.stream().anyMatch(sum -> sum.total != null));
    }

    /** The row that may hold the totals. */
    public List<String> cells() {
        return last;
    }

    private static boolean isRemark(List<String> row, NumberStyle style) {
        return row.stream().filter(text -> !text.isBlank()).count() <= 1
                && row.stream().allMatch(text -> number(text, style) == null);
    }

    private static boolean isWord(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isDigit(text.charAt(i))) {
                return false;
            }
        }
        return !Subheader.isMissing(text);
    }

    /** Whether a text is a few digits with at most one point among them. Each small file has hundreds, which need no pattern. */
    private static boolean isPlain(String text) {
        int point = text.indexOf('.', 1);
        boolean plain = !text.isEmpty() && text.length() <= MAX_PLAIN_LENGTH;
        for (int i = 0; plain && i < text.length(); i++) {
            plain = i == point || (text.charAt(i) >= '0' && text.charAt(i) <= '9');
        }
        return plain;
    }

    /** Null for 0, and for what is no number. */
    private static BigDecimal number(String text, NumberStyle style) {
        if (isPlain(text) && (style == NumberStyle.USUAL || style == NumberStyle.POINT)) {
            var number = new BigDecimal(text);
            return number.signum() == 0 ? null : number;
        }
        String bare = SYMBOLS.matcher(text).replaceAll("");
        if (!NUMBER.matcher(bare).matches()) {
            return null;
        }
        NumberStyle own = NumberStyle.shownBy(List.of(bare), style);
        boolean comma = own == NumberStyle.COMMA || own == NumberStyle.SEMICOLONS;
        try {
            var number = new BigDecimal(comma ? bare.replace(".", "").replace(',', '.') : bare.replace(",", ""));
            return number.signum() == 0 ? null : number;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /**
     * Takes the next row. Returns false once further rows cannot make the last one a row of totals.
     *
     * @param row if it has several cells and all are blank, it counts as a line of a footer
     */
    public boolean add(List<String> row, long line) {
        if ((row.isEmpty() || row.get(0).isBlank()) && row.stream().allMatch(String::isBlank)) {
            footer += row.size() > 1 ? 1 : 0;
            return true;
        }
        boolean afterGap = rows > 0 && line > previousLine + 1;
        if (row.equals(last) && holdsTotals(afterGap && gaps == 0)) {
            found = line;
            footer = 1;
            belowGap = afterGap;
        } else if (found > 0 && (!isRemark(row, style) || ++footer > 2 * LAST_ROWS)) {
            found = 0;
        }
        for (int column = 0; column < sums.size(); column++) {
            sums.get(column).add(column < row.size() ? row.get(column) : "");
        }
        gaps += afterGap ? 1 : 0;
        previousLine = line;
        return ++rows < FIRST_ROWS || found > 0 || sums.stream().anyMatch(Sum::mayAddUp);
    }

    /** A word that begins the row in a column of numbers or dates is enough beside one sum. Empty cells add to the points. */
    private boolean holdsTotals(boolean afterGap) {
        List<Long> points =
                sums.stream().filter(sum -> sum.total != null).map(Sum::points).toList();
        int first = IntStream.range(0, last.size())
                .filter(column -> !last.get(column).isBlank())
                .findFirst()
                .orElseThrow();
        long apart = Math.min(2, sums.stream().filter(Sum::isUnusual).count() + (afterGap ? 1 : 0));
        // Sizes and prices often double from row to row, so such a row needs something else that sets it apart.
        boolean doubles = sums.stream().filter(sum -> sum.total != null).allMatch(Sum::doubles);
        return points.stream().anyMatch(each -> each >= 0)
                && (apart > 0 || !doubles)
                && (sums.get(first).isLabel()
                        || apart + points.stream().mapToLong(each -> each).sum()
                                >= (ofRecord && apart == 0 ? ENOUGH_FOR_RECORD : ENOUGH));
    }

    /** A clause on the totals, if the rows have ended with them. */
    public Optional<String> problem(CsvOptions options) {
        return found == 0
                ? Optional.empty()
                : Optional.of(
                        "line " + found + " holds the totals of the rows above it. To leave it out"
                                + (footer > 1 ? " with what follows it" : "") + ", use -D rondo.csv="
                                + (belowGap ? "'footer=%s skip-empty-rows'" : "footer=%s")
                                        .formatted(options.footerLines() + footer)
                                + " if each file ends so, and otherwise read this file apart with that option. If it is a row, use -D rondo.csv=keep-totals");
    }
}
