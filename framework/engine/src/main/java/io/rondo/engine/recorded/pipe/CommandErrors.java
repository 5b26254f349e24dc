package io.rondo.engine.recorded.pipe;

import io.rondo.base.text.Excerpt;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A command's standard error. Lines go to the task's log, except those that report a counter or the status as in
 * Hadoop Streaming, which wait for the task's thread. Thread-safe.
 */
final class CommandErrors {
    /** A longer line is logged in pieces, since a program may never end it. */
    private static final int MAX_LINE_BYTES = 1 << 16;

    private static final int KEPT_LINES = 10;
    private static final int KEPT_LINE_CHARS = 300;
    /** The report of a failure has room for 2,000. */
    private static final int KEPT_CHARS = 1_400;
    /** Far more than a task may have, so the task fails when it gets these. */
    private static final int MAX_COUNTERS = 10_000;

    private final String counterPrefix;
    private final String statusPrefix;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final ArrayDeque<String> last = new ArrayDeque<>();
    /** By group and name. */
    private final Map<List<String>, Long> counts = new LinkedHashMap<>();

    private String status;
    private boolean spoke;

    CommandErrors(String reporterPrefix) {
        counterPrefix = reporterPrefix + "counter:";
        statusPrefix = reporterPrefix + "status:";
    }

    synchronized void add(byte[] bytes, int length) {
        for (int i = 0; i < length; i++) {
            if (bytes[i] == '\n' || bytes[i] == '\r') {
                endLine();
            } else {
                line.write(bytes[i]);
                if (line.size() == MAX_LINE_BYTES) {
                    endLine();
                }
            }
        }
    }

    synchronized void endLine() {
        if (line.size() == 0) {
            return;
        }
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        spoke = true;
        if (text.startsWith(statusPrefix)) {
            status = text.substring(statusPrefix.length()).trim();
        } else if (!text.startsWith(counterPrefix)) {
            log(text);
        } else if (!count(text.substring(counterPrefix.length()).trim().split(","))) {
            log("Not counted, since it is not " + counterPrefix + "GROUP,NAME,AMOUNT: " + text);
        }
    }

    private boolean count(String[] fields) {
        try {
            if (fields.length == 3 && counts.size() < MAX_COUNTERS) {
                counts.merge(List.of(fields[0], fields[1]), Long.parseLong(fields[2]), Long::sum);
            }
            return fields.length == 3;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private void log(String text) {
        System.err.println(text);
        last.addLast(Excerpt.shortened(text, KEPT_LINE_CHARS));
        if (last.size() > KEPT_LINES) {
            last.removeFirst();
        }
    }

    /** Passes on what has been reported since the last call. Any line is a sign of life. */
    synchronized void report(RunningCommand.Task<?> task) {
        if (spoke) {
            spoke = false;
            task.progress();
            counts.forEach((counter, amount) -> task.count(counter.get(0), counter.get(1), amount));
            counts.clear();
            if (status != null) {
                task.status(status);
                status = null;
            }
        }
    }

    /** The end of a message: the last lines, also one that has not ended. */
    synchronized String lastLines() {
        endLine();
        while (last.stream().mapToInt(String::length).sum() > KEPT_CHARS) {
            last.removeFirst();
        }
        return last.isEmpty()
                ? " It wrote nothing to standard error."
                : " Its last lines of standard error:\n    " + String.join("\n    ", last);
    }
}
