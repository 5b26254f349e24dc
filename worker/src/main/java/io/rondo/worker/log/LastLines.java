package io.rondo.worker.log;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;

/**
 * Keeps the last lines of a text that is printed. Cuts long ones, since a program may never end a line. Thread-safe.
 */
public final class LastLines {
    private static final int MAX_LINES = 30;
    /** In bytes. */
    private static final int MAX_LINE = 400;

    /** In the report of a crashed JVM, a thousand lines of details follow this one, and the cause stands before it. */
    private static final String CRASH_DETAILS = "---------------  S U M M A R Y";

    private final ArrayDeque<String> lines = new ArrayDeque<>();
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private boolean crashed;

    public synchronized void add(byte[] text, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            if (text[i] == '\n') {
                endLine();
            } else if (line.size() < MAX_LINE) {
                line.write(text[i]);
            }
        }
    }

    private void endLine() {
        String ended = line.toString(StandardCharsets.UTF_8);
        line.reset();
        crashed |= ended.startsWith(CRASH_DETAILS);
        if (crashed) {
            return;
        }
        lines.addLast(ended);
        if (lines.size() > MAX_LINES) {
            lines.removeFirst();
        }
    }

    /** The last lines, also one that has not ended. */
    public synchronized String text() {
        if (line.size() > 0) {
            endLine();
        }
        return String.join("\n", lines);
    }
}
