package io.rondo.engine.recorded.pipe;

import io.rondo.base.time.Backoff;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Writes to a command, and finds out whether it stops reading. Since programs read ahead, the last line is kept back
 * until all before it has been read: only a command that asks for more then gets it. One thread writes.
 */
final class CommandInput {
    /** This much input, as in Hadoop, may serve only to start a command that reads none of it. */
    private static final int IGNORABLE_BYTES = 128 << 10;

    /** A pipe takes this many bytes whole or not at all. */
    private static final int ATOMIC_BYTES = 4096;

    private static final Backoff PAUSES = Backoff.doubling(Duration.ofNanos(50_000), Duration.ofMillis(10));

    private final CommandPipes pipes;
    private final BooleanSupplier commandIsGone;
    private final boolean forgivesShortRest;
    private long offered;
    private long written;
    private boolean refused;
    private boolean readNothing;
    private volatile boolean stopped;

    CommandInput(CommandPipes pipes, BooleanSupplier commandIsGone, boolean forgivesShortRest) {
        this.forgivesShortRest = forgivesShortRest;
        this.pipes = pipes;
        this.commandIsGone = commandIsGone;
    }

    boolean hasStoppedReading() {
        return stopped;
    }

    void write(ByteBuffer block) throws IOException {
        write(block.array(), 0, block.limit());
    }

    void writeLast(ByteBuffer block) throws IOException, InterruptedException {
        byte[] bytes = block.array();
        int lastLine = Math.max(0, block.limit() - 1);
        while (lastLine > 0 && bytes[lastLine - 1] != '\n') {
            lastLine--;
        }
        write(bytes, 0, lastLine);
        awaitUnread(0);
        write(bytes, lastLine, block.limit());
        awaitUnread(Math.max(0, block.limit() - lastLine - 1));
    }

    private void write(byte[] bytes, int from, int to) throws IOException {
        offered += to - from;
        try {
            for (int at = from, length; at < to && !refused; at += length) {
                length = written < IGNORABLE_BYTES ? Math.min(ATOMIC_BYTES, to - at) : to - at;
                pipes.input.write(bytes, at, length);
                pipes.input.flush();
                written += length;
            }
        } catch (IOException brokenPipe) {
            refuse();
        }
        judge();
    }

    /** Nothing signals that a pipe has been read. */
    private void awaitUnread(int atMost) throws IOException, InterruptedException {
        for (int tries = 1; !refused; tries++) {
            boolean gone = commandIsGone.getAsBoolean();
            if (pipes.unread() <= atMost) {
                return;
            } else if (gone) {
                refuse();
            } else if (Thread.interrupted()) {
                throw new InterruptedException();
            } else {
                LockSupport.parkNanos(PAUSES.nanos(tries));
            }
        }
        judge();
    }

    private void refuse() throws IOException {
        refused = true;
        readNothing = !pipes.tellsUnread() || pipes.unread() == written;
    }

    private void judge() {
        stopped = refused
                && (forgivesShortRest
                        ? offered - written > IGNORABLE_BYTES
                        : !readNothing || offered > IGNORABLE_BYTES);
    }
}
