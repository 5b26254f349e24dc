package io.rondo.formats.preview;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds signs that the texts of a column are codes, lists or versions, although each can be read as a number. */
final class NumberDoubts {
    /** A telephone number in threes, or an IP address. */
    private static final Pattern CODE = Pattern.compile("\\d{3}( \\d{3})++|\\d{1,3}(\\.\\d{1,3}){3}");

    /** The same for a file in which commas and points are not expected to be a decimal mark and its groups. */
    private static final Pattern LIST =
            Pattern.compile("(?![1-9]\\d?(,\\d{3})++$)\\d++(,(0|[1-9]\\d*+))++|\\d++(\\.\\d++){2,}+");

    private static final Pattern GROUP_OR_FRACTION = Pattern.compile("-?[1-9]\\d{0,2},\\d{3}");
    private static final Pattern PLAIN = Pattern.compile("-?\\d*+(\\.\\d*+)?([eE][-+]?\\d++)?|\\D*+");
    private static final Pattern VERSION = Pattern.compile("(\\d++\\.\\d*[1-9])0*+");

    private final boolean commaIsUsual;

    /** The texts with a fraction, by what is left of them without zeros at the end. */
    private final Map<String, String> fractions = new HashMap<>();

    private Optional<String> code = Optional.empty();
    private Optional<String> versions = Optional.empty();

    /** Whether a text has separators as only a number does, such as 3,05 or 1,234.5. */
    private boolean anyNumber;

    private Optional<String> withComma = Optional.empty();
    private boolean anyClearMark;

    NumberDoubts(boolean commaIsUsual) {
        this.commaIsUsual = commaIsUsual;
    }

    void add(String text) {
        Matcher version = VERSION.matcher(text);
        if (version.matches()) {
            String other = fractions.putIfAbsent(version.group(1), text);
            if (other != null && !other.equals(text)) {
                versions = Optional.of(other + " and " + text);
            }
        } else if (CODE.matcher(text).matches()
                || (!commaIsUsual && LIST.matcher(text).matches())) {
            code = code.or(() -> Optional.of(text));
        } else if (!PLAIN.matcher(text).matches()) {
            anyNumber = true;
            if (GROUP_OR_FRACTION.matcher(text).matches()) {
                withComma = Optional.of(text);
            } else {
                anyClearMark = true;
            }
        }
    }

    /** A text such as 1,234, unless the file or another text shows what its comma means. */
    Optional<String> openComma() {
        return withComma.filter(any -> !commaIsUsual && !anyClearMark);
    }

    Optional<Doubt> doubt() {
        return code.filter(any -> !anyNumber)
                .map(text -> new Doubt(
                        text + " may be a code or a list",
                        Double.class,
                        text.matches("[\\d,]*,\\d{3}") ? "#,##0.00" : "#.##0,00"))
                .or(() -> versions.map(
                        both -> new Doubt(both + " would be one number, and may be versions", Double.class)));
    }
}
