package io.rondo.plan.format;

/**
 * Tells of the first record that a {@link TextTable} has written as several lines. The writer is intact, so a caller that accepts such
 * records may go on.
 */
public final class LineBreak extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    LineBreak() {
        super("A key or value of Text.table has a line break (\\n or \\r), so its record would be read as several."
                + " Replace the line break, or write CSV or JSON, which keep it.");
    }
}
