package io.rondo.worker.host;

import io.rondo.worker.log.LastLines;
import io.rondo.worker.log.LogSink;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the output of a process, which would block otherwise, and keeps the last lines. */
final class LogTail implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LogTail.class);

    private final InputStream in;
    private volatile LastLines lines = new LastLines();
    private final LogSink copy;
    private final CountDownLatch ended = new CountDownLatch(1);

    LogTail(InputStream in) {
        this(in, (bytes, offset, length) -> {});
    }

    /** @param copy gets all that is read */
    LogTail(InputStream in, LogSink copy) {
        this.in = in;
        this.copy = copy;
    }

    /** Adds to the last lines what the process has printed in another way. */
    void add(byte[] printed) {
        lines.add(printed, 0, printed.length);
    }

    void clear() {
        lines = new LastLines();
    }

    @Override
    public void run() {
        try {
            read();
        } finally {
            ended.countDown();
        }
    }

    private void read() {
        byte[] buffer = new byte[1 << 13];
        try (in) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                lines.add(buffer, 0, n);
                copy.add(buffer, 0, n);
            }
        } catch (IOException e) {
            LOG.debug("the output of a process could not be read to its end: {}", e.toString());
        }
    }

    /**
     * The last lines of a process that has ended. Waits until its output is read to the end, but not longer than {@code
     * atMost}, since a process that it started may keep the stream open.
     */
    String tail(Duration atMost) {
        try {
            ended.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return lines.text();
    }
}
