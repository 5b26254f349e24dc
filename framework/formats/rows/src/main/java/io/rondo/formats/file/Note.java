package io.rondo.formats.file;

import io.rondo.engine.executed.connector.Connectors;
import java.util.List;

/**
 * A remark on what was found in a file, and what it means to a reader that must lose nothing.
 *
 * @param textColumns the columns of which it says that they are left as text
 */
public record Note(Level level, String text, List<String> textColumns) {
    public enum Level {
        /** Nothing is lost. */
        NOTICE,
        /** Something is left out, or may be misread. */
        WARNING,
        /** Only a person can tell whether rows or columns would be lost. */
        REFUSAL
    }

    public Note(Level level, String text) {
        this(level, text, List.of());
    }

    public static Note notice(String text) {
        return new Note(Level.NOTICE, text);
    }

    public static Note warning(String text) {
        return new Note(Level.WARNING, text);
    }

    public static Note refusal(String text) {
        return new Note(Level.REFUSAL, text);
    }

    /** Makes a sentence of a clause on a file. */
    public Note in(String uri) {
        return new Note(level, "In " + uri + ", " + text + ".");
    }

    /** Passes it on to the user of the job. */
    public void tell() {
        if (level == Level.NOTICE) {
            Connectors.notice(text);
        } else {
            Connectors.warn(text);
        }
    }
}
