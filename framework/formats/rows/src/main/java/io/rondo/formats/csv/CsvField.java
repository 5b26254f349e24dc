package io.rondo.formats.csv;

import io.rondo.formats.text.TextColumn;
import io.rondo.plan.bytes.ByteScan;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The value of one field at a time, without its padding, quotes and escapes. It is copied only if it must change. */
final class CsvField {
    private final CsvSyntax syntax;
    private byte[] copy = {};

    byte[] bytes;
    int start;
    int end;

    /** Whether quotes or escapes keep the value from being a text for null. */
    boolean literal;

    CsvField(CsvSyntax syntax) {
        this.syntax = syntax;
    }

    /**
     * Takes a field as a parser has found it.
     *
     * @param mayBeEscaped false if it is known to have no doubled quote and no backslash that escapes
     */
    void set(byte[] text, int from, int to, boolean mayBeEscaped) {
        bytes = text;
        start = from;
        end = to;
        if (syntax.trims()) {
            trim();
        }
        literal = start < end && text[start] == syntax.quote();
        if (literal) {
            start++;
            do {
                end--;
            } while (text[end] != syntax.quote()); // spaces may follow it
            if (mayBeEscaped && (has((char) syntax.quote()) || (syntax.escapes() && has('\\')))) {
                unescape();
            }
        } else if (syntax.escapesBare() && has('\\')) {
            int length = end - start;
            unescape();
            literal = end < length;
        }
    }

    private void trim() {
        while (start < end && syntax.isSpace(bytes[start])) {
            start++;
        }
        while (start < end && syntax.isSpace(bytes[end - 1])) {
            end--;
        }
    }

    private boolean has(char wanted) {
        return ByteScan.indexOf(wanted, bytes, start, end) >= 0;
    }

    private void unescape() {
        if (copy.length < end - start + TextColumn.PADDING) {
            copy = new byte[end - start + TextColumn.PADDING];
        }
        int length = 0;
        for (int at = start; at < end; at++) {
            int escaped = syntax.escapes() && bytes[at] == '\\' && at + 1 < end ? escaped(bytes[at + 1]) : -1;
            copy[length++] = escaped < 0 ? bytes[at] : (byte) escaped;
            if (escaped >= 0 || bytes[at] == syntax.quote()) {
                at++;
            }
        }
        bytes = copy;
        start = 0;
        end = length;
    }

    /** What a backslash and this byte stand for; -1 if for themselves. */
    private int escaped(byte next) {
        if (next == '\\' || next == syntax.quote()) {
            return next;
        } else if (!syntax.escapesBare()) {
            return -1;
        } else if (next == syntax.delimiter() || next == '\n' || next == '\r') {
            return next;
        }
        int letter = "tnrbfv0".indexOf(next);
        return letter < 0 ? -1 : "\t\n\r\b\f\013\0".charAt(letter);
    }

    /** Puts the value into UTF-8. */
    void recode(CsvCharset charset) {
        if (!charset.isUtf8(bytes, start, end)) {
            byte[] recoded = charset.decode(bytes, start, end).getBytes(StandardCharsets.UTF_8);
            bytes = Arrays.copyOf(recoded, recoded.length + TextColumn.PADDING);
            start = 0;
            end = recoded.length;
        }
    }
}
