package io.rondo.testing.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The faults of a {@link FaultyDisk}, and a record of its calls. Thread-safe. */
public final class DiskFaults {
    /** The messages of the kernel. */
    public static final String BROKEN = "Input/output error";

    public static final String FULL = "No space left on device";
    public static final String READ_ONLY = "Read-only file system";

    private final List<DiskCall> calls = new ArrayList<>();
    private Predicate<DiskCall> failing = call -> false;
    private String message = BROKEN;
    private int mostWritten = Integer.MAX_VALUE;

    /** Makes all matching calls fail from now on. */
    public synchronized void fail(Predicate<DiskCall> like, String withMessage) {
        failing = like;
        message = withMessage;
    }

    /**
     * Makes one changing call fail.
     *
     * @param number of the call among those that change the disk, counted from now and from 0
     */
    public synchronized void failChange(int number, String withMessage) {
        int[] left = {number};
        fail(call -> call.kind().changes() && left[0]-- == 0, withMessage);
    }

    public synchronized void heal() {
        failing = call -> false;
        mostWritten = Integer.MAX_VALUE;
    }

    /** Limits the bytes that one write accepts, from now on. */
    public synchronized void writeAtMost(int bytes) {
        mostWritten = bytes;
    }

    synchronized void before(DiskCall call) throws IOException {
        calls.add(call);
        if (failing.test(call)) {
            throw new IOException(message);
        }
    }

    synchronized int mostWritten() {
        return mostWritten;
    }

    /** Returns the calls since the last call of this method, in order. */
    public synchronized List<DiskCall> calls() {
        List<DiskCall> sinceThen = List.copyOf(calls);
        calls.clear();
        return sinceThen;
    }
}
