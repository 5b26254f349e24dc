package io.rondo.formats.csv;

import io.rondo.engine.recorded.Advice;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The options of a dialect, by their names in the setting {@code rondo.csv}, and the values that they take. */
enum CsvOption {
    DELIMITER,
    HEADER,
    MULTILINE,
    NULL,
    CHARSET,
    SKIP,
    COMMENT,
    QUOTE,
    BACKSLASH_ESCAPES,
    SHORT_ROWS,
    SKIP_EMPTY_ROWS,
    TRIM,
    DECIMAL,
    LONG_ROWS,
    FOOTER,
    WIDTHS,
    SPACES,
    SUBHEADER,
    KEEP_TOTALS,
    LONG_DELIMITER,
    SPREADSHEETS,
    PATTERNS;

    /** The value of {@link #QUOTE} for a file without quotes. */
    static final String NONE = "none";

    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

    String word() {
        return word;
    }

    static CsvOption called(String word) {
        for (CsvOption option : values()) {
            if (option.word.equals(word)) {
                return option;
            }
        }
        throw new IllegalArgumentException("CSV has no option called " + word + ". Choose among: "
                + Arrays.stream(values())
                        .filter(option -> option != SPREADSHEETS && option != PATTERNS && option != LONG_DELIMITER)
                        .map(CsvOption::word)
                        .collect(Collectors.joining(", "))
                + ".");
    }

    /** Throws IllegalArgumentException unless the option can have this value beside this delimiter. */
    void check(String value, char delimiter) {
        boolean sign = value.length() == 1 && value.matches("\\p{Punct}") && value.charAt(0) != delimiter;
        String expected = switch (this) {
            case DELIMITER ->
                value.length() == 1 ? null : "one character, several signs, or tab, space, semicolon or bar";
            case NULL -> null;
            case CHARSET -> isCharset(value) ? null : "the name of a character set, such as windows-1250";
            case LONG_DELIMITER ->
                isLongDelimiter(value) ? null : "up to 8 signs, without a letter, digit, quote or line end";
            case WIDTHS ->
                value.matches("[1-9]\\d{0,5}(,[1-9]\\d{0,5})*+") ? null : "numbers of characters, such as 8,20,5";
            case SKIP, FOOTER, SUBHEADER -> value.matches("\\d{1,9}") ? null : "a number of lines, 0 or more";
            case COMMENT -> sign ? null : "an ASCII sign other than the delimiter, such as #";
            case QUOTE ->
                (sign && !value.equals("\\")) || value.equals(NONE)
                        ? null
                        : "an ASCII sign other than the delimiter or a backslash, or none";
            case DECIMAL -> value.equals(".") || value.equals(",") ? null : "a point or a comma";
            default -> value.equals("true") || value.equals("false") ? null : "true or false";
        };
        if (expected != null) {
            throw new IllegalArgumentException(
                    "The CSV option " + word + " must be " + expected + ", not \"" + value + "\".");
        }
    }

    /** Whether a delimiter is valid, and more than one byte. */
    static boolean isLongDelimiter(String value) {
        return value.matches("[^\\p{L}\\p{N}\"\\r\\n\\x00]{1,8}") && (value.length() > 1 || value.charAt(0) > 127);
    }

    private static boolean isCharset(String name) {
        try {
            return Charset.isSupported(name);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Names an option in a message, in both of its forms.
     *
     * @param call a method of {@link CsvOptions} with its arguments
     * @param setting the same in {@code rondo.csv}
     */
    static Advice advice(String call, String setting) {
        String option = "-D rondo.csv=" + setting;
        return new Advice("CsvOptions." + call + " or " + option, option);
    }
}
