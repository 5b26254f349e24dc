package io.rondo.s3;

import io.rondo.base.lifecycle.BoundedWait;
import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The bytes of a file that one request fetches, in the background. */
final class Piece {
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(new DaemonThreads("bucket-read"));

    /** Fills {@code target}. Thread-safe. */
    interface Source {
        void read(long position, Blocks target) throws IOException;
    }

    final long start;
    final long end;

    /** How many of its bytes are yet to be read, by the hints. */
    long unread;

    /** How far its most urgent range has been read when it is needed, from 0 to 1. */
    double due = 1;

    /** Both null unless it is held. */
    private Future<?> request;

    private Blocks blocks;
    private boolean arrived;

    Piece(long start, long end) {
        this.start = start;
        this.end = end;
    }

    int length() {
        return (int) (end - start);
    }

    boolean covers(long from, long to) {
        return start <= from && to <= end;
    }

    boolean isOnItsWay() {
        return request != null && !request.isDone();
    }

    void fetch(Source source) {
        Blocks target = new Blocks(length());
        blocks = target;
        request = THREADS.submit(() -> {
            if (target.join()) { // a cancelled request may go on writing for a while
                try {
                    source.read(start, target);
                } finally {
                    target.leave();
                }
            }
            return null;
        });
    }

    /** Waits for the bytes, and throws what their request has thrown. */
    Blocks bytes() throws IOException {
        if (!arrived) {
            await();
            arrived = true;
        }
        return blocks;
    }

    private void await() throws IOException {
        BoundedWait wait = new BoundedWait();
        try (wait) {
            request.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a bucket");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            } else if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw (Error) e.getCause();
        }
    }

    /** Gives up the bytes. They can be fetched again. */
    void free() {
        request.cancel(true);
        blocks.leave();
        request = null;
        blocks = null;
        arrived = false;
    }
}
