package io.rondo.formats.csv;

import io.rondo.formats.row.StoredValues;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a program says about the dialect of CSV files. Begin with {@link #DEFAULT}. What it leaves open is taken from
 * the setting {@code rondo.csv}, or else found in each file that is read; files are written as RFC 4180 has it.
 *
 * @param delimiter the ASCII character between fields; a comma leaves it open, unless {@link #withDelimiter} gave it
 * @param header whether a line of each file names the columns; else they are the record's components, in order
 * @param multiline whether each file is read by one task, so that quoted fields may contain any lines
 * @param nullText the text that stands for null if it is not quoted
 * @param others the other options that were given, by their names in {@code rondo.csv}
 */
public record CsvOptions(
        char delimiter, boolean header, boolean multiline, String nullText, Map<String, String> others) {
    /** A header, empty fields for null, and all else left open. */
    public static final CsvOptions DEFAULT = new CsvOptions(',', true, false, "");

    /** Throws IllegalArgumentException for a dialect that could not be read again. */
    public CsvOptions {
        String reserved = "\"\r\n";
        if (delimiter == 0 || delimiter > 127 || reserved.indexOf(delimiter) >= 0) {
            throw new IllegalArgumentException(
                    "The delimiter must be an ASCII character other than NUL, a quote or a line end.");
        }
        others = Collections.unmodifiableMap(new TreeMap<>(others));
        for (Map.Entry<String, String> other : others.entrySet()) {
            CsvOption.called(other.getKey()).check(other.getValue(), delimiter);
        }
        String nulls = nullText + others.getOrDefault(CsvOption.NULL.word(), "").replace("\n", "");
        if (nulls.chars().anyMatch(c -> c == delimiter || reserved.indexOf(c) >= 0)) {
            throw new IllegalArgumentException("The text for null must contain no delimiter, quote or line end.");
        }
    }

    /** Without other options. */
    public CsvOptions(char delimiter, boolean header, boolean multiline, String nullText) {
        this(delimiter, header, multiline, nullText, Map.of());
    }

    public CsvOptions withDelimiter(char other) {
        Map<String, String> changed = othersWith(CsvOption.DELIMITER, other == ',' ? "," : null);
        changed.remove(CsvOption.LONG_DELIMITER.word());
        changed.remove(CsvOption.WIDTHS.word());
        changed.remove(CsvOption.SPACES.word());
        return new CsvOptions(other, header, multiline, nullText, changed);
    }

    /** Takes a delimiter of several signs, such as {@code ::}, or one beyond ASCII. One task then reads each file. */
    public CsvOptions withDelimiter(String other) {
        return other.length() == 1 && other.charAt(0) <= 127
                ? withDelimiter(other.charAt(0))
                : withDelimiter(RewrittenText.SEPARATOR).with(CsvOption.LONG_DELIMITER, other);
    }

    /**
     * Reads fields of these numbers of characters, without their padding. Quotes are text, a short line ends in empty
     * fields, and one task reads each file.
     */
    public CsvOptions withFieldWidths(int... widths) {
        CsvOptions bare = withDelimiter(RewrittenText.SEPARATOR).withoutQuotes();
        return (gives(CsvOption.TRIM) ? bare : bare.withTrimming(true))
                .with(
                        CsvOption.WIDTHS,
                        Arrays.stream(widths).mapToObj(Integer::toString).collect(Collectors.joining(",")));
    }

    /** Reads fields with any number of spaces or tabs around them. One task reads each file. */
    public CsvOptions withSpaces() {
        return withDelimiter(RewrittenText.SEPARATOR).with(CsvOption.SPACES, "true");
    }

    public CsvOptions withoutHeader() {
        return new CsvOptions(delimiter, false, multiline, nullText, others);
    }

    /** Takes each line break within quotes as part of a field, however long that is. One task reads each file. */
    public CsvOptions withMultiline() {
        return new CsvOptions(delimiter, header, true, nullText, others);
    }

    public CsvOptions withNullText(String other) {
        return withNullTexts(other);
    }

    /** Reads each of the texts as null, and writes the first. An empty String is null only if it is among them. */
    public CsvOptions withNullTexts(String first, String... more) {
        if (String.join("", more).contains("\n")) {
            throw new IllegalArgumentException("The text for null must contain no delimiter, quote or line end.");
        }
        String joined = more.length == 0 ? null : String.join("\n", more);
        return new CsvOptions(delimiter, header, multiline, first, othersWith(CsvOption.NULL, joined));
    }

    /** Reads and writes this character set. A row that it cannot hold is a bad row. */
    public CsvOptions withCharset(Charset charset) {
        return with(CsvOption.CHARSET, charset.name());
    }

    /** Skips this many lines at the start of each input file, and looks no further for the header. */
    public CsvOptions withSkippedLines(int lines) {
        return with(CsvOption.SKIP, Integer.toString(lines));
    }

    /** Skips this many rows right below the header of each input file, such as units, not counting blank ones. */
    public CsvOptions withSubheaderRows(int rows) {
        return with(CsvOption.SUBHEADER, Integer.toString(rows));
    }

    /** Skips this many lines at the end of each input file, not counting blank ones. One task reads each file. */
    public CsvOptions withFooterLines(int lines) {
        return with(CsvOption.FOOTER, Integer.toString(lines));
    }

    /** Skips the lines that begin with this character, wherever they are. */
    public CsvOptions withComments(char first) {
        return with(CsvOption.COMMENT, String.valueOf(first));
    }

    public CsvOptions withQuote(char quote) {
        return with(CsvOption.QUOTE, String.valueOf(quote));
    }

    /** Takes quotes as text, like any other character. */
    public CsvOptions withoutQuotes() {
        return with(CsvOption.QUOTE, CsvOption.NONE);
    }

    /**
     * Within quotes, a backslash escapes a quote or a backslash, as in Spark's files. {@linkplain #withoutQuotes
     * Without quotes}, it escapes a delimiter, a line end or a backslash, as in those of MySQL and PostgreSQL.
     */
    public CsvOptions withBackslashEscapes() {
        return with(CsvOption.BACKSLASH_ESCAPES, "true");
    }

    /** Reads the fields that are missing at the end of a row as nulls. */
    public CsvOptions withShortRows() {
        return with(CsvOption.SHORT_ROWS, "true");
    }

    /** Ignores the fields of a row that come after the header's last. */
    public CsvOptions withLongRows() {
        return with(CsvOption.LONG_ROWS, "true");
    }

    /** Skips a row of nothing but delimiters even if the record could hold it as nulls. */
    public CsvOptions withoutEmptyRows() {
        return with(CsvOption.SKIP_EMPTY_ROWS, "true");
    }

    /** Says whether spaces around a field are dropped. Those within quotes never are. */
    public CsvOptions withTrimming(boolean trims) {
        return with(CsvOption.TRIM, Boolean.toString(trims));
    }

    /** @param mark a point or a comma; in an input, the other one then groups digits */
    public CsvOptions withDecimalMark(char mark) {
        return with(CsvOption.DECIMAL, String.valueOf(mark));
    }

    /**
     * Writes an apostrophe before each text that a spreadsheet would take for a formula; numbers stay as they are. A file
     * in UTF-8 begins with a byte order mark, without which Excel assumes another character set.
     */
    public CsvOptions forSpreadsheets() {
        return with(CsvOption.SPREADSHEETS, "true");
    }

    /**
     * Writes each number, date and time in the {@linkplain io.rondo.formats.row.Column#pattern pattern} of its component,
     * if that has one. A float or a double is rounded half up, and a decimal that would have to be rounded fails the job.
     */
    public CsvOptions withPatterns() {
        return with(CsvOption.PATTERNS, "true");
    }

    CsvOptions with(CsvOption option, String value) {
        return new CsvOptions(delimiter, header, multiline, nullText, othersWith(option, value));
    }

    private Map<String, String> othersWith(CsvOption option, String value) {
        Map<String, String> changed = new TreeMap<>(others);
        if (value == null) {
            changed.remove(option.word());
        } else {
            changed.put(option.word(), value);
        }
        return changed;
    }

    boolean gives(CsvOption option) {
        return others.containsKey(option.word())
                || (option == CsvOption.DELIMITER && delimiter != ',')
                || (option == CsvOption.NULL && !nullText.isEmpty());
    }

    /** The value of one of the {@link #others}; null if it is not given. */
    String text(CsvOption option) {
        return others.get(option.word());
    }

    boolean isOn(CsvOption option) {
        return Boolean.parseBoolean(text(option));
    }

    /** Long delimiters are told from text by the quotes before the dialect is looked for. */
    boolean leavesQuoteOpen() {
        return !gives(CsvOption.QUOTE) && !gives(CsvOption.LONG_DELIMITER) && !isOn(CsvOption.SPACES);
    }

    int subheaderRows() {
        return gives(CsvOption.SUBHEADER) ? Integer.parseInt(text(CsvOption.SUBHEADER)) : 0;
    }

    int footerLines() {
        return gives(CsvOption.FOOTER) ? Integer.parseInt(text(CsvOption.FOOTER)) : 0;
    }

    /** Whether the text passes through a {@link RewrittenText}, which must see it from its start. */
    boolean rewritesText() {
        return footerLines() > 0
                || gives(CsvOption.WIDTHS)
                || gives(CsvOption.LONG_DELIMITER)
                || isOn(CsvOption.SPACES);
    }

    /** What stands between two fields in a file. */
    String delimiterText() {
        return gives(CsvOption.WIDTHS)
                ? ""
                : others.getOrDefault(
                        CsvOption.LONG_DELIMITER.word(), isOn(CsvOption.SPACES) ? " " : String.valueOf(delimiter));
    }

    List<String> nullTexts() {
        List<String> texts = new ArrayList<>(List.of(nullText));
        if (text(CsvOption.NULL) != null) {
            Collections.addAll(texts, text(CsvOption.NULL).split("\n", -1));
        }
        return texts;
    }

    byte[][] nullBytes() {
        List<String> texts = nullTexts();
        byte[][] bytes = new byte[texts.size()][];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = StoredValues.bytes(texts.get(i));
        }
        return bytes;
    }

    /** It is part of a plan's fingerprint, which must be the same for clients and workers of all releases. */
    @Override
    public String toString() {
        Map<String, String> shown = othersWith(CsvOption.DELIMITER, null);
        return "CsvOptions[delimiter=" + delimiter + ", header=" + header + ", multiline=" + multiline + ", nullText="
                + nullText + (shown.isEmpty() ? "" : ", others=" + shown) + "]";
    }

    Optional<Charset> charset() {
        return gives(CsvOption.CHARSET) ? Optional.of(Charset.forName(text(CsvOption.CHARSET))) : Optional.empty();
    }
}
