package io.rondo.formats.csv;

import io.rondo.formats.row.BadValue;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.TextCharset;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Decodes the fields of a file. A character set that extends ASCII is decoded field by field, so that tasks can share the file.
 * Any other is recoded to UTF-8 before the rows are found.
 */
final class CsvCharset {
    private static final char UNDEFINED = '\uFFFD';

    private final String uri;
    private final Charset ofFile;

    /** Whether the text has one byte for each character. Else it is UTF-8, by nature or recoded. */
    private final boolean narrow;

    CsvCharset(String uri, Charset ofFile) {
        this.uri = uri;
        this.ofFile = ofFile;
        this.narrow = !ofFile.equals(StandardCharsets.UTF_8) && extendsAscii(ofFile);
    }

    /** Whether each character has one byte, and each byte below 128 is its character of ASCII. */
    private static boolean extendsAscii(Charset charset) {
        byte[] ascii = new byte[128];
        for (int i = 0; i < ascii.length; i++) {
            ascii[i] = (byte) i;
        }
        return charset.canEncode()
                && charset.newEncoder().maxBytesPerChar() == 1
                && new String(ascii, charset).equals(new String(ascii, StandardCharsets.US_ASCII));
    }

    Charset ofFile() {
        return ofFile;
    }

    /** The character set of the bytes in which rows are found. */
    Charset ofText() {
        return narrow ? ofFile : StandardCharsets.UTF_8;
    }

    /** Whether bytes can be taken as UTF-8. */
    boolean isUtf8(byte[] bytes, int start, int end) {
        return narrow ? ByteScan.isAscii(bytes, start, end) : Utf8.isValid(bytes, start, end);
    }

    boolean isValid(byte[] bytes, int start, int end) {
        return isUtf8(bytes, start, end) || (narrow && decode(bytes, start, end).indexOf(UNDEFINED) < 0);
    }

    /** Decodes any bytes. */
    String decode(byte[] bytes, int start, int end) {
        return new String(bytes, start, end - start, ofText());
    }

    /** For a row that is not {@linkplain #isValid valid}. */
    BadValue problem() {
        return new BadValue(TextCharset.problem("the text", ofFile));
    }

    /** The same for a line whose number is known. */
    UnreadableInput problemAt(long line) {
        return TextCharset.invalid(uri, line, ofFile);
    }
}
