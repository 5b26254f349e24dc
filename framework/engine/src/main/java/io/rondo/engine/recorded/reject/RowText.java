package io.rondo.engine.recorded.reject;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Excerpt;

/** Quotes a bad row in the message of a failure. */
public final class RowText {
    private static final int MAX_CHARS = 400;

    private RowText() {}

    /** A further line for a message; empty if the text is null. */
    public static String line(String text) {
        return text == null ? "" : "\n  The row: " + excerpt(text);
    }

    /** The text as a message may have it. */
    public static String excerpt(String text) {
        return ControlCharacters.escaped(Excerpt.shortened(text, MAX_CHARS));
    }
}
