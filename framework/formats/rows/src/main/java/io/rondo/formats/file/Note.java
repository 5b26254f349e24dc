package io.rondo.formats.file;

import io.rondo.engine.executed.connector.Connectors;
import java.util.Optional;

/**
 * A remark on what was found in a file, and what it means to a reader that must lose nothing.
 *
 * @param textColumn the column of which it says that it is left as text; {@code *} for several
 */
public record Note(Level level, String text, Optional<String> textColumn) {
    public enum Level {
        /** Nothing is lost. */
        NOTICE,
        /** Something is left out, or may be misread. */
        WARNING,
        /** Only a person can tell whether rows or columns would be lost. */
        REFUSAL
    }

    public Note(Level level, String text) {
        this(level, text, Optional.empty());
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
