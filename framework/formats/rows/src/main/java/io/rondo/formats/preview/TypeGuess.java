package io.rondo.formats.preview;

import io.rondo.formats.row.AmountGuess;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.Losses;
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
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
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
            Losses.WHOLE,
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

    private record Candidate(ScalarType parser, Pattern usual, boolean isTime) {
        Candidate(ScalarType parser, Pattern usual) {
            this(parser, usual, parser.javaClass().getPackageName().equals("java.time"));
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
    private final Set<String> flagTexts = new HashSet<>();

    private final boolean lossless;

    /** The first text that each candidate reads as another value. Empty unless the guess is lossless. */
    private final IdentityHashMap<Candidate, String> changed = new IdentityHashMap<>();

    /** The texts that each candidate would turn into null. Empty unless the guess is lossless. */
    private final IdentityHashMap<Candidate, Set<String>> nulled = new IdentityHashMap<>();

    /**
     * @param commaIsUsual whether the file is of a kind that has decimal commas
     * @param lossless whether a type must keep all that each text says
     */
    TypeGuess(boolean commaIsUsual, boolean lossless) {
        this.lossless = lossless;
        numberDoubts = new NumberDoubts(commaIsUsual);
    }

    /** Takes a cell of CSV or the like, which may be null. Returns false if it has the form of an earlier one. */
    boolean add(String text, NumberStyle style) {
        boolean isNew = add(text, style, false);
        if (isNew) {
            amounts.add(text);
        }
        return isNew || text == null;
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
        } else if (!quoted && flagTexts.contains(text)) {
            return false;
        }
        // Times come last, and whether 20240131 is one depends on its digits.
        if (left.get(left.size() - 1).isTime() ? seen.repeatsTime(text) : !quoted && seen.repeatsNumber(text, style)) {
            if (!typed && text.indexOf('.') >= 0 && !left.get(0).isTime()) {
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
        anyValue |= values.stream().anyMatch(value -> value != null && (!lossless || typed || !isWord(value)));
        if (values.stream().anyMatch(Number.class::isInstance)) {
            numberDoubts.add(text.strip());
        } else if (values.stream().anyMatch(Boolean.class::isInstance)) {
            flagTexts.add(text);
            flags.add(text.strip().toLowerCase(Locale.ROOT));
        }
        if (inDoubt) {
            withPoint = text;
        } else {
            anyFraction |= text.indexOf('.') >= 0 || text.indexOf(',') >= 0;
        }
        return true;
    }

    private boolean takes(Candidate candidate, String text, NumberStyle style, boolean quoted, List<Object> values) {
        Object value;
        try {
            value = candidate.parser.parse(text, style);
        } catch (BadValue e) {
            return false;
        }
        boolean noDigits = value == null || isWord(value);
        boolean usual = noDigits
                || ((!quoted || candidate.isTime())
                        && candidate.usual.matcher(text.strip()).matches());
        if (usual) {
            values.add(value);
            if (lossless
                    && !changed.containsKey(candidate)
                    && ((quoted && value == null) || Losses.changes(text, style, value))) {
                if (value == null) {
                    nulled.computeIfAbsent(candidate, first -> new LinkedHashSet<>())
                            .add(text);
                } else {
                    changed.put(candidate, text);
                }
            }
        }
        return usual;
    }

    /**
     * @param whole whether the texts were all that the column has, so that it may be known to have no null
     * @param doubts is told if the texts have two meanings, or a type would change them. They then stay text.
     */
    Shape.Scalar result(boolean whole, Consumer<Doubt> doubts) {
        if (left.isEmpty()) {
            return ofAmounts(doubts);
        } else if (!anyValue || flags.equals(Set.of("no"))) { // NO is also Norway, and a compound
            return new Shape.Scalar(String.class);
        }
        Candidate best = left.stream()
                .filter(candidate -> !changed.containsKey(candidate))
                .min(Comparator.comparing(nulled::containsKey))
                .orElse(left.get(0));
        Optional<Doubt> doubt = ambiguityOf(best.parser).or(() -> changeBy(best));
        if (doubt.isPresent()) {
            doubts.accept(doubt.get());
            return new Shape.Scalar(String.class);
        }
        Class<?> type = best.parser.javaClass();
        Class<?> primitive = MethodType.methodType(type).unwrap().returnType();
        return new Shape.Scalar(whole && !anyNull ? primitive : type, best.parser.pattern(), 0, 0);
    }

    private Shape.Scalar ofAmounts(Consumer<Doubt> doubts) {
        List<String> patterns = amounts.patterns();
        if (amounts.isCertain() && !lossless) {
            return new Shape.Scalar(BigDecimal.class, patterns.get(0), 0, 0);
        } else if (!patterns.isEmpty()) {
            doubts.accept(new Doubt(
                    amounts.isCertain()
                            ? "its amounts would lose their symbols"
                            : "its numbers can be read in two ways",
                    BigDecimal.class,
                    patterns,
                    false,
                    List.of()));
        }
        return new Shape.Scalar(String.class);
    }

    private Optional<Doubt> ambiguityOf(ScalarType best) {
        Class<?> type = best.javaClass();
        if (!best.pattern().isEmpty()) {
            return left.stream()
                    .map(Candidate::parser)
                    .filter(other -> other.javaClass() == type && !other.equals(best))
                    .findFirst()
                    .map(other ->
                            new Doubt("the day or the month may come first", type, best.pattern(), other.pattern()));
        } else if (typed || !Number.class.isAssignableFrom(type)) {
            return Optional.empty();
        }
        return Optional.ofNullable(withPoint)
                .filter(any -> type == Double.class && !anyFraction)
                .or(() -> numberDoubts.openComma().filter(any -> lossless))
                .map(text -> new Doubt(
                        text + " may have a fraction or grouped digits", Double.class, "#,##0.00", "#.##0,00"))
                .or(numberDoubts::doubt);
    }

    private Optional<Doubt> changeBy(Candidate best) {
        ScalarType type = best.parser;
        List<String> patterns = type.pattern().isEmpty() ? List.of() : List.of(type.pattern());
        List<String> nullTexts =
                changed.containsKey(best) ? List.of() : List.copyOf(nulled.getOrDefault(best, Set.of()));
        return Optional.ofNullable(changed.get(best))
                .or(() -> nullTexts.stream().findFirst())
                .map(text -> new Doubt(
                        "the type " + type + " would change " + RecordSource.literal(text),
                        type.javaClass(),
                        patterns,
                        false,
                        nullTexts));
    }

    /** Nan and Inf are also names. */
    private static boolean isWord(Object value) {
        return value instanceof Double real && !Double.isFinite(real);
    }
}
