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

    /** Fills the first {@code length} bytes of {@code target}. Thread-safe. */
    interface Source {
        void read(long position, byte[] target, int length) throws IOException;
    }

    final long start;
    final long end;

    /** How many of its bytes are yet to be read, by the hints. */
    long unread;

    /** How far its most urgent range has been read when it is needed, from 0 to 1. */
    double due = 1;

    private Future<byte[]> bytes;

    /** Null until they have been waited for. */
    private byte[] arrived;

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
        return bytes != null && !bytes.isDone();
    }

    void fetch(Source source, SpareArrays arrays) {
        bytes = THREADS.submit(() -> {
            byte[] target = arrays.take(length());
            source.read(start, target, length());
            return target;
        });
    }

    /** Waits for the bytes, with which the array begins, and throws what their request has thrown. */
    byte[] bytes() throws IOException {
        if (arrived == null) {
            arrived = await();
        }
        return arrived;
    }

    private byte[] await() throws IOException {
        BoundedWait wait = new BoundedWait();
        try (wait) {
            return bytes.get();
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
    void free(SpareArrays arrays) {
        bytes.cancel(true);
        bytes = null;
        if (arrived != null) { // else its request may still write to the array
            arrays.giveBack(arrived);
            arrived = null;
        }
    }
}
