package io.rondo.formats.csv;

/**
 * The dialect of CSV files. Begin with {@link #DEFAULT}.
 *
 * @param delimiter the ASCII character between fields
 * @param header whether the first line of each file names the columns; else they are the record's components, in order
 * @param multiline whether quoted fields of an input may contain line feeds; each file is then read by one task
 * @param nullText the text that stands for null if it is not quoted
 */
public record CsvOptions(char delimiter, boolean header, boolean multiline, String nullText) {
    /** Commas, a header, one row a line, and empty fields for null. */
    public static final CsvOptions DEFAULT = new CsvOptions(',', true, false, "");

    /** Throws IllegalArgumentException for a dialect that could not be read again. */
    public CsvOptions {
        String reserved = "\"\r\n";
        if (delimiter == 0 || delimiter > 127 || reserved.indexOf(delimiter) >= 0) {
            throw new IllegalArgumentException(
                    "The delimiter must be an ASCII character other than NUL, a quote or a line end.");
        }
        if (nullText.chars().anyMatch(c -> c == delimiter || reserved.indexOf(c) >= 0)) {
            throw new IllegalArgumentException("The text for null must contain no delimiter, quote or line end.");
        }
    }

    public CsvOptions withDelimiter(char other) {
        return new CsvOptions(other, header, multiline, nullText);
    }

    public CsvOptions withoutHeader() {
        return new CsvOptions(delimiter, false, multiline, nullText);
    }

    public CsvOptions withMultiline() {
        return new CsvOptions(delimiter, header, true, nullText);
    }

    public CsvOptions withNullText(String other) {
        return new CsvOptions(delimiter, header, multiline, other);
    }
}
