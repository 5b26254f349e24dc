package io.rondo.worker.log;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogEnd;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * The part of an attempt's log that the master does not have yet. The beginning is sent as it comes. Of the rest only
 * the end is kept, and sent when the attempt ends. Printing never waits for the master. Thread-safe.
 */
public final class AttemptLog implements LogSink {
    static final int HEAD_BYTES = 4 << 20;
    static final int TAIL_BYTES = 256 << 10;

    private final AttemptId attempt;
    private final LogShipper shipper;
    private final CompletableFuture<Void> stored = new CompletableFuture<>();

    /** Each becomes a piece. */
    private final Deque<ByteArrayOutputStream> unsent = new ArrayDeque<>(0);

    private CompletableFuture<Void> over;
    private int headBytes;
    private long laterBytes;

    /** A ring with the last of the later bytes. */
    private byte[] tail;

    private LogEnd end = LogEnd.NONE;

    AttemptLog(AttemptId attempt, LogShipper shipper) {
        this.attempt = attempt;
        this.shipper = shipper;
    }

    @Override
    public synchronized void add(byte[] bytes, int offset, int length) {
        int head = laterBytes > 0 || shipper.isFull(attempt.job()) ? 0 : Math.min(length, HEAD_BYTES - headBytes);
        headBytes += head;
        queue(bytes, offset, head);
        if (head < length && end == LogEnd.NONE) {
            addToTail(bytes, offset + head, length - head);
        }
    }

    private void addToTail(byte[] bytes, int offset, int length) {
        if (tail == null) {
            tail = new byte[TAIL_BYTES];
            note("\n[rondo: "
                    + (headBytes == HEAD_BYTES
                            ? "this log has " + (HEAD_BYTES >> 20) + " MiB"
                            : "logs come faster than they can be stored")
                    + ", so only the end follows, when the attempt ends]\n");
        }
        for (int done = 0; done < length; ) {
            int at = (int) (laterBytes % TAIL_BYTES);
            int part = Math.min(length - done, TAIL_BYTES - at);
            System.arraycopy(bytes, offset + done, tail, at, part);
            done += part;
            laterBytes += part;
        }
    }

    private void note(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        queue(bytes, 0, bytes.length);
    }

    private void queue(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length && !shipper.overflows(attempt.job()); ) {
            if (unsent.isEmpty() || unsent.getLast().size() == LogProtocol.PIECE_BYTES) {
                beginPiece();
            }
            int part = Math.min(
                    length - done, LogProtocol.PIECE_BYTES - unsent.getLast().size());
            unsent.getLast().write(bytes, offset + done, part);
            shipper.charge(attempt.job(), part);
            done += part;
        }
    }

    private void beginPiece() {
        unsent.add(new ByteArrayOutputStream());
        shipper.announce(attempt.job(), this);
    }

    /**
     * Says that the attempt has ended. An attempt that has timed out ends a second time when its thread stops.
     *
     * @param then runs when the log is stored or waiting is of no use, and at once for a silent attempt; in the order
     *     of the calls; it must not block
     * @return completes when {@code then} has run
     */
    public synchronized CompletableFuture<Void> end(boolean failed, Runnable then) {
        over = (over == null ? finish(failed) : over).thenRun(then);
        return over;
    }

    private CompletableFuture<Void> finish(boolean failed) {
        end = failed ? LogEnd.FAILED : LogEnd.ENDED;
        if (tail != null) {
            queueTail();
        }
        if (headBytes + laterBytes == 0 || shipper.overflows(attempt.job())) {
            stored.complete(null);
            return stored;
        }
        if (unsent.isEmpty()) {
            beginPiece();
        }
        return shipper.hurry(stored);
    }

    private void queueTail() {
        int at = (int) (laterBytes % TAIL_BYTES);
        if (laterBytes >= TAIL_BYTES) {
            note("[rondo: " + (laterBytes - TAIL_BYTES) + " bytes are left out]\n");
            queue(tail, at, TAIL_BYTES - at);
        }
        queue(tail, 0, at);
        tail = null;
    }

    /** Removes the oldest unsent piece. The shipper calls this once for each piece that was announced to it. */
    synchronized LogPiece take() {
        byte[] bytes = unsent.remove().toByteArray();
        return new LogPiece(attempt, bytes, unsent.isEmpty() ? end : LogEnd.NONE);
    }

    void endIsStored() {
        stored.complete(null);
    }
}
