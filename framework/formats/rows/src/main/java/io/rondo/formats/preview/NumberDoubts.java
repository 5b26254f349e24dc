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

    private static final Pattern PLAIN = Pattern.compile("-?\\d*+(\\.\\d*+)?([eE][-+]?\\d++)?|\\D*+");
    private static final Pattern VERSION = Pattern.compile("(\\d++\\.\\d*[1-9])0*+");

    private final boolean commaIsUsual;

    /** The texts with a fraction, by what is left of them without zeros at the end. */
    private final Map<String, String> fractions = new HashMap<>();

    private Optional<String> code = Optional.empty();
    private Optional<String> versions = Optional.empty();

    /** Whether a text has separators as only a number does, such as 3,05 or 1,234.5. */
    private boolean anyNumber;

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
        }
    }

    /** A clause on why the column should stay text. */
    Optional<String> doubt() {
        return code.filter(any -> !anyNumber)
                .map(text -> text
                        + " may be a code or a list. If it is a number, declare it as Double with @Column(pattern = \""
                        + (text.matches("[\\d,]*,\\d{3}") ? "#,##0.00" : "#.##0,00") + "\")")
                .or(() -> versions.map(
                        both -> both + " would be one number. If they are no versions, declare it as Double"));
    }
}
