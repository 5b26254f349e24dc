package io.rondo.base.log;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Excerpt;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;

/**
 * Something that is logged.
 *
 * @param pattern the message before its arguments were filled in; events with the same one are of one kind
 * @param failure null if there is none
 */
public record LogEvent(LogLevel level, String logger, String pattern, String message, Throwable failure) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);
    private static final int MAX_CHARS = 2_000;
    private static final int CAUSES = 4;
    private static final int FRAMES = 6;

    /** Exactly one line of a bounded length, whatever names the message has. */
    String line(OffsetDateTime time) {
        StringBuilder line =
                new StringBuilder(head(time)).append(Excerpt.shortened(String.valueOf(message), MAX_CHARS));
        Throwable cause = failure;
        for (int i = 0; cause != null && i < CAUSES; i++, cause = cause.getCause()) {
            line.append(i == 0 ? " | " : " | caused by ").append(Excerpt.shortened(cause.toString(), MAX_CHARS));
            Arrays.stream(cause.getStackTrace())
                    .limit(FRAMES)
                    .forEach(frame -> line.append(" at ").append(frame));
        }
        return ControlCharacters.escaped(line.toString());
    }

    /** The message as it is, and the whole stack trace below it: the form for jobs' own loggers. */
    String inFull(OffsetDateTime time) {
        StringWriter text =
                new StringWriter().append(head(time)).append(message).append('\n');
        if (failure != null) {
            failure.printStackTrace(new PrintWriter(text));
        }
        return text.toString();
    }

    private String head(OffsetDateTime time) {
        return String.format(Locale.ROOT, "%s %-5s %s: ", TIME.format(time), level, logger);
    }
}
