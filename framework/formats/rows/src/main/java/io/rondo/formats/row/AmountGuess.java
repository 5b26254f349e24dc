package io.rondo.formats.row;

import io.rondo.formats.row.NumberPattern.Affixes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the {@link Column#pattern} for amounts as banks write them: {@code -$694.48}, {@code +50,00}, {@code (6.97)} or {@code 7.25-}. */
public final class AmountGuess {
    private static final Pattern AMOUNT =
            Pattern.compile("(?<prefix>[-+(]?(?:[A-Z]{0,2}\\p{Sc}\\h?)?[-+(]?)" + "(?<digits>(?!0\\d)\\d(?:[\\d.,"
                    + NumberTexts.SPACERS + "]{0,40}\\d)?)(?<suffix>[-+)]?(?:\\h?\\p{Sc})?[-+)]?)");
    private static final Pattern CENTS = Pattern.compile(".*[.,]\\d\\d");
    private static final Affixes NONE = new Affixes("", "");

    private final Set<Affixes> positive = new HashSet<>();
    private final Set<Affixes> negative = new HashSet<>();
    private final Set<String> currencies = new HashSet<>();
    private boolean fitsPoint = true;
    private boolean fitsComma = true;
    private boolean anySeparator;
    private boolean anyCents;

    /** Takes a text of the column. */
    public void add(String text) {
        if ((!fitsPoint && !fitsComma) || ScalarType.isNoValue(TextParsers.stripped(text))) {
            return;
        }
        Matcher parts = AMOUNT.matcher(TextParsers.stripped(text));
        if (!parts.matches() || !text.replaceAll("[^-+()]", "").matches("[-+]?|\\(\\)")) {
            fitsPoint = false;
            fitsComma = false;
            return;
        }
        String digits = parts.group("digits");
        fitsPoint &= NumberTexts.fits(digits, NumberStyle.POINT);
        fitsComma &= NumberTexts.fits(digits, NumberStyle.COMMA);
        anySeparator |= digits.contains(".") || digits.contains(",");
        anyCents |= CENTS.matcher(digits).matches();
        var affixes = new Affixes(parts.group("prefix"), parts.group("suffix")).stripped();
        if (!affixes.equals(NONE)) {
            (text.contains("-") || text.contains("(") ? negative : positive).add(affixes);
        }
        String currency = unsigned(affixes).around("");
        if (!currency.isEmpty()) {
            currencies.add(currency);
        }
    }

    private static Affixes unsigned(Affixes signed) {
        return new Affixes(
                signed.prefix().replaceAll("[-+()]", ""), signed.suffix().replaceAll("[-+()]", ""));
    }

    /** The patterns that read all texts: two if the decimal mark is open, and none if they are plain numbers or no amounts of one currency. */
    public List<String> patterns() {
        if (positive.size() > 1
                || negative.size() > 1
                || currencies.size() > 1
                || (currencies.isEmpty() && !anyCents)) {
            return List.of();
        }
        Optional<Affixes> minus = negative.stream().findAny();
        Affixes plus = positive.stream().findAny().orElseGet(() -> unsigned(minus.orElse(NONE)));
        Optional<Affixes> special = minus.filter(found -> !found.around("0").equals("-" + plus.around("0")));
        if (plus.equals(NONE) && special.isEmpty()) {
            return List.of();
        }
        List<String> forms = new ArrayList<>();
        if (fitsPoint) {
            forms.add("#,##0.00");
        }
        if (fitsComma && anySeparator) {
            forms.add("#.##0,00");
        }
        return forms.stream()
                .map(form -> plus.around(form)
                        + special.map(found -> ";" + found.around(form)).orElse(""))
                .toList();
    }

    /** Whether the texts have one meaning. Without a currency, parentheses may hold a standard error. */
    public boolean isCertain() {
        List<String> patterns = patterns();
        return patterns.size() == 1
                && (!currencies.isEmpty() || !patterns.get(0).contains("("));
    }

    /** The {@link #patterns} as a program declares them, for a message. */
    String annotations() {
        return patterns().stream()
                .map(pattern -> "@Column(pattern = \"" + pattern + "\")")
                .collect(Collectors.joining(" or "));
    }
}
