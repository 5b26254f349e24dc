package io.rondo.formats.preview;

import io.rondo.formats.row.AmountGuess;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.shape.Shape;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Guesses the type of a column of texts. All types begin as candidates, and one drops out at the first text that the
 * readers' own parser refuses, or that people do not write for that type. The first that is left wins; else it is String.
 */
final class TypeGuess {
    /** The candidates, in order. */
    private record Candidates(
            @Column(strict = true) Long whole,
            @Column(strict = true) Double real,
            @Column(strict = true) Long grouped,
            @Column(strict = true) BigDecimal exact,
            Boolean flag,
            LocalDate date,
            Instant instant,
            LocalDateTime timestamp,
            LocalTime time,
            @Column(pattern = "d/M/yyyy") LocalDate dayFirst,
            @Column(pattern = "M/d/yyyy") LocalDate monthFirst,
            @Column(pattern = "d-M-yyyy") LocalDate dayFirstWithHyphens,
            @Column(pattern = "M-d-yyyy") LocalDate monthFirstWithHyphens,
            @Column(pattern = "d/M/yyyy H:mm[:ss]") LocalDateTime dayFirstWithTime,
            @Column(pattern = "M/d/yyyy H:mm[:ss]") LocalDateTime monthFirstWithTime,
            @Column(pattern = "d/M/yyyy h:mm[:ss] a") LocalDateTime dayFirstWithHalves,
            @Column(pattern = "M/d/yyyy h:mm[:ss] a") LocalDateTime monthFirstWithHalves) {}

    private static final Pattern GROUPED_BY_POINTS = Pattern.compile("-?[1-9]\\d{0,2}(?:\\.\\d{3})++");

    private static final String ZONED = ".*:.*(?:Z|UTC|GMT|]|[+-]\\d\\d(?::?\\d\\d)?)";

    /** The usual texts of the candidates whose parsers take more. */
    private static final Map<String, String> USUAL = Map.of(
            "whole",
            "-?\\d+",
            "real",
            "(?!\\d+e\\d+$).*",
            "grouped",
            "[^eE]*",
            "exact",
            "[^eE]*",
            "flag",
            "(?i)true|false|yes|no",
            "date",
            "[^:]*",
            "instant",
            ZONED,
            "timestamp",
            "(?!" + ZONED + "$).*",
            "time",
            ".*:.*");

    private record Candidate(ScalarType parser, Pattern usual) {
        boolean isTime() {
            return parser.javaClass().getPackageName().equals("java.time");
        }
    }

    private static final List<Candidate> ALL = RowType.of(Candidates.class).fields().stream()
            .map(field ->
                    new Candidate((ScalarType) field.type(), Pattern.compile(USUAL.getOrDefault(field.name(), ".*"))))
            .toList();

    private final List<Candidate> left = new ArrayList<>(ALL);
    private boolean anyValue;
    private boolean anyNull;
    private boolean typed;

    /** A text such as 12.500 from a file with semicolons, where the point may group digits; or null. */
    private String withPoint;

    private boolean anyFraction;

    private final NumberDoubts numberDoubts;
    private final SeenForms seen = new SeenForms();
    private final AmountGuess amounts = new AmountGuess();
    private final Set<String> flags = new HashSet<>();

    /** @param commaIsUsual whether the file is of a kind that has decimal commas */
    TypeGuess(boolean commaIsUsual) {
        numberDoubts = new NumberDoubts(commaIsUsual);
    }

    /** Takes a cell of CSV or the like, which may be null. */
    void add(String text, NumberStyle style) {
        if (add(text, style, false)) {
            amounts.add(text);
        }
    }

    /** Takes a number or a boolean of a format that has such types. It is no version, however it is spelled. */
    void addTyped(Object value) {
        typed = true;
        add(value.toString(), NumberStyle.POINT, false);
    }

    /** Takes a string of a format that has numbers and booleans of its own. */
    void addQuoted(String text) {
        add(text, NumberStyle.POINT, true);
    }

    /** Returns whether the text may have shown something new. */
    private boolean add(String text, NumberStyle style, boolean quoted) {
        anyNull |= text == null;
        if (text == null || left.isEmpty()) {
            return text != null;
        }
        // Times come last, and whether 20240131 is one depends on its digits.
        if (left.get(left.size() - 1).isTime() ? seen.repeatsTime(text) : !quoted && seen.repeatsNumber(text, style)) {
            if (text.indexOf('.') >= 0 && !left.get(0).isTime()) {
                numberDoubts.add(text);
            }
            return false;
        }
        List<Object> values = new ArrayList<>();
        boolean inDoubt = style == NumberStyle.SEMICOLONS
                && GROUPED_BY_POINTS.matcher(text).matches();
        NumberStyle any = inDoubt ? NumberStyle.COMMA : style; // other rows may yet show the mark
        left.removeIf(candidate -> !takes(candidate, text, any, quoted, values));
        // NaN is a double and no whole number, and so counts as both.
        anyNull |= values.contains(null);
        anyValue |= values.stream().anyMatch(value -> value != null);
        if (values.stream().anyMatch(Number.class::isInstance)) {
            numberDoubts.add(text.strip());
        } else if (values.stream().anyMatch(Boolean.class::isInstance)) {
            flags.add(text.strip().toLowerCase(Locale.ROOT));
        }
        if (inDoubt) {
            withPoint = text;
        } else {
            anyFraction |= text.indexOf('.') >= 0 || text.indexOf(',') >= 0;
        }
        return true;
    }

    private static boolean takes(
            Candidate candidate, String text, NumberStyle style, boolean quoted, List<Object> values) {
        Object value;
        try {
            value = candidate.parser.parse(text, style);
        } catch (BadValue e) {
            return false;
        }
        boolean noDigits = value == null || (value instanceof Double real && !Double.isFinite(real));
        boolean usual = noDigits
                || ((!quoted || candidate.isTime())
                        && candidate.usual.matcher(text.strip()).matches());
        if (usual) {
            values.add(value);
        }
        return usual;
    }

    /**
     * @param whole whether the texts were all that the column has, so that it may be known to have no null
     * @param doubts is told, in a clause, if the texts have two meanings. They then stay text.
     */
    Shape.Scalar result(boolean whole, Consumer<String> doubts) {
        if (left.isEmpty() && !amounts.patterns().isEmpty()) {
            if (amounts.isCertain()) {
                return new Shape.Scalar(BigDecimal.class, amounts.patterns().get(0), 0, 0);
            }
            doubts.accept("its numbers can be read in two ways. If they are amounts, declare it as BigDecimal with "
                    + amounts.annotations());
        }
        if (left.isEmpty() || !anyValue) {
            return new Shape.Scalar(String.class);
        }
        ScalarType first = left.get(0).parser;
        ScalarType second = left.size() > 1 ? left.get(1).parser : null;
        if (second != null && !first.pattern().isEmpty() && second.javaClass() == first.javaClass()) {
            doubts.accept("the day or the month may come first. Declare it as " + first + " with @Column(pattern = \""
                    + first.pattern() + "\") or @Column(pattern = \"" + second.pattern() + "\")");
            return new Shape.Scalar(String.class);
        }
        if (first.javaClass() == Double.class && withPoint != null && !anyFraction) {
            doubts.accept(withPoint + " may have a fraction or grouped digits. Declare it as Double with"
                    + " @Column(pattern = \"#,##0.00\") or @Column(pattern = \"#.##0,00\")");
            return new Shape.Scalar(String.class);
        }
        Optional<String> doubt =
                !typed && Number.class.isAssignableFrom(first.javaClass()) ? numberDoubts.doubt() : Optional.empty();
        doubt.ifPresent(doubts);
        if (doubt.isPresent() || flags.equals(Set.of("no"))) { // NO is also Norway, and a compound
            return new Shape.Scalar(String.class);
        }
        Class<?> primitive = MethodType.methodType(first.javaClass()).unwrap().returnType();
        return new Shape.Scalar(whole && !anyNull ? primitive : first.javaClass(), first.pattern(), 0, 0);
    }
}
