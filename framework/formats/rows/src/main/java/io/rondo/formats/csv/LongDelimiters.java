package io.rondo.formats.csv;

import java.io.IOException;
import java.io.InputStream;

/** A text with {@link #SEPARATOR} for each delimiter of several bytes that is not within quotes. */
final class LongDelimiters extends RewrittenText {
    private enum State {
        FIELD_START,
        BARE,
        QUOTED,
        /** Another quote would show that the last was the first of a pair. */
        AFTER_QUOTE
    }

    private final byte[] delimiter;
    private final CsvSyntax syntax;
    private State place = State.FIELD_START;
    private boolean escaped;

    LongDelimiters(InputStream in, byte[] delimiter, CsvSyntax syntax) {
        super(in);
        this.delimiter = delimiter;
        this.syntax = syntax;
    }

    @Override
    public int read() throws IOException {
        passByteOrderMark();
        if (place != State.QUOTED && !escaped && isAtDelimiter()) {
            pass(delimiter.length);
            place = State.FIELD_START;
            return SEPARATOR;
        }
        int next = peek(0);
        if (next >= 0) {
            pass(1);
            place = escaped ? place : after(next);
            escaped = !escaped && next == '\\' && (place == State.QUOTED ? syntax.escapes() : syntax.escapesBare());
        }
        return next;
    }

    private State after(int next) {
        if (place == State.QUOTED) {
            return next == syntax.quote() ? State.AFTER_QUOTE : State.QUOTED;
        } else if (next == syntax.quote() && place != State.BARE) {
            return State.QUOTED;
        }
        boolean pads = place == State.FIELD_START && next == ' '; // the file may yet turn out to be padded
        return next == '\n' || pads ? State.FIELD_START : State.BARE;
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
