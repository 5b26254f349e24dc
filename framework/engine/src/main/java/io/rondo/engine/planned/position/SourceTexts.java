package io.rondo.engine.planned.position;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shows the text of a source's position to people. That of a table goes on with kilobytes of hashes. */
public final class SourceTexts {
    private static final Pattern OF_TABLE = Pattern.compile("(?s)up to \\w+:(.*); passed=\\d+; seen=");

    private SourceTexts() {}

    /** A sentence on a source whose text is replaced. */
    public static String change(String owner, Optional<String> from, String to) {
        if (from.map(SourceTexts::brief).equals(Optional.of(brief(to)))) {
            return owner + " stays at " + brief(to)
                    + (OF_TABLE.matcher(to).lookingAt()
                            ? ", and the rows that now have this value count as read."
                            : ".");
        }
        return owner + " goes from " + from.map(SourceTexts::brief).orElse(PositionCommands.START) + " to " + brief(to)
                + ".";
    }

    /** The value that a table has been read up to, or the whole text of another source. */
    public static String brief(String text) {
        Matcher table = OF_TABLE.matcher(text);
        return table.lookingAt() ? table.group(1) : text;
    }
}
