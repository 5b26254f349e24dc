package io.rondo.formats.csv;

import java.io.IOException;
import java.io.InputStream;

/** A text with {@link #SEPARATOR} for each delimiter of several bytes that is not within quotes. */
final class LongDelimiters extends RewrittenText {
    private enum Place {
        FIELD_START,
        BARE,
        QUOTED,
        /** Another quote would show that the last was the first of a pair. */
        AFTER_QUOTE
    }

    private final byte[] delimiter;
    private final CsvSyntax syntax;
    private Place place = Place.FIELD_START;
    private boolean escaped;

    LongDelimiters(InputStream in, byte[] delimiter, CsvSyntax syntax) {
        super(in);
        this.delimiter = delimiter;
        this.syntax = syntax;
    }

    @Override
    public int read() throws IOException {
        passByteOrderMark();
        if (place != Place.QUOTED && !escaped && isAtDelimiter()) {
            pass(delimiter.length);
            place = Place.FIELD_START;
            return SEPARATOR;
        }
        int next = peek(0);
        if (next >= 0) {
            pass(1);
            place = escaped ? place : after(next);
            escaped = !escaped && next == '\\' && (place == Place.QUOTED ? syntax.escapes() : syntax.escapesBare());
        }
        return next;
    }

    private Place after(int next) {
        if (place == Place.QUOTED) {
            return next == syntax.quote() ? Place.AFTER_QUOTE : Place.QUOTED;
        } else if (next == syntax.quote() && place != Place.BARE) {
            return Place.QUOTED;
        }
        boolean pads = place == Place.FIELD_START && next == ' '; // the file may yet turn out to be padded
        return next == '\n' || pads ? Place.FIELD_START : Place.BARE;
    }

    private boolean isAtDelimiter() throws IOException {
        for (int i = 0; i < delimiter.length; i++) {
            if (peek(i) != (delimiter[i] & 0xFF)) {
                return false;
            }
        }
        return true;
    }
}
