package io.rondo.formats.csv;

import io.rondo.formats.row.BadValue;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;

/** A text without its last lines that are not blank, and without the blank ones around them. */
final class WithoutFooter extends RewrittenText {
    private final int lines;
    private final RecordLimit limit = RecordLimit.current();

    /** Where the last lines end that have been looked at and are not blank; no more of them than a footer has. */
    private final Deque<Long> ends = new ArrayDeque<>();

    private long given;

    /** The text before this position is not of the footer. */
    private long safe;

    private long looked;

    WithoutFooter(InputStream in, int lines) {
        super(in);
        this.lines = lines;
    }

    @Override
    public int read() throws IOException {
        while (given == safe) {
            if (!lookAtLine()) {
                return -1;
            }
        }
        int next = peek(0);
        pass(1);
        given++;
        return next;
    }

    private boolean lookAtLine() throws IOException {
        long begin = looked;
        boolean blank = true;
        for (int next = 0; next != '\n' && (next = peek((int) (looked - given))) >= 0; looked++) {
            blank &= isBlank(next);
            if (looked - given > Math.min(1 << 28, 2L * limit.bytes() + CsvText.WINDOW)) {
                throw new BadValue(limit.exceededBy("a row with the lines that may be its file's footer"));
            }
        }
        if (!blank) {
            ends.add(looked);
            safe = ends.size() > lines ? ends.remove() : safe;
        }
        return looked > begin;
    }

    static boolean isBlank(int character) {
        return character <= ' ';
    }
}
