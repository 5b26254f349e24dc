package io.rondo.formats.csv;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of a dialect that cuts text into rows and fields.
 *
 * @param quote an ASCII character, or {@link #NONE}
 * @param comment the ASCII character that begins a comment, or {@link #NONE}
 * @param escapes whether a backslash escapes
 * @param trims whether spaces around a field are no part of it
 */
record CsvSyntax(char delimiter, int quote, int comment, boolean escapes, boolean trims) {
    /** It equals no byte. */
    static final int NONE = 0x100;

    /** The delimiters that are found without an option, the most likely first. */
    static final String DELIMITERS = ",;\t|";

    /** The delimiter of Hive's text files. */
    static final char HIVE = 1;

    /** What the options give, and RFC 4180 for the rest. */
    static CsvSyntax of(CsvOptions options) {
        String quote = options.text(CsvOption.QUOTE);
        String comment = options.text(CsvOption.COMMENT);
        return new CsvSyntax(
                options.delimiter(),
                quote == null ? '"' : quote.equals(CsvOption.NONE) ? NONE : quote.charAt(0),
                comment == null ? NONE : comment.charAt(0),
                options.isOn(CsvOption.BACKSLASH_ESCAPES),
                options.isOn(CsvOption.TRIM));
    }

    CsvSyntax withDelimiter(char other) {
        return new CsvSyntax(other, quote, comment, escapes, trims);
    }

    /** This syntax, and then the same with each other delimiter that is found without an option. */
    List<CsvSyntax> withEachDelimiter() {
        List<CsvSyntax> all = new ArrayList<>(List.of(this));
        for (int i = 0; i < DELIMITERS.length(); i++) {
            char other = DELIMITERS.charAt(i);
            if (other != delimiter && other != quote && other != comment) {
                all.add(withDelimiter(other));
            }
        }
        return all;
    }

    CsvSyntax withQuote(int other) {
        return new CsvSyntax(delimiter, other, comment, escapes, trims);
    }

    CsvSyntax trimming() {
        return new CsvSyntax(delimiter, quote, comment, escapes, true);
    }

    /** Whether a backslash escapes outside of quotes, which it does only where there are none. */
    boolean escapesBare() {
        return escapes && quote == NONE;
    }

    /** Whether a byte may pad a field. */
    boolean isSpace(byte each) {
        return each == ' ' && delimiter != ' ';
    }

    /** Such as "semicolons". */
    String delimiters() {
        return switch (delimiter) {
            case ',' -> "commas";
            case ';' -> "semicolons";
            case '\t' -> "tabs";
            case '|' -> "bars";
            case HIVE -> "Ctrl-A";
            case RewrittenText.SEPARATOR -> "the given delimiter";
            default -> "'" + delimiter + "'";
        };
    }

    /** The call that gives the delimiter, as Java source. */
    String delimiterCall() {
        return "withDelimiter(" + CsvSetting.literal(String.valueOf(delimiter), '\'') + ")";
    }
}
