package io.rondo.dfs.client;

import io.rondo.dfs.client.FileStore.StoreInput;

/**
 * Reads a file at any position. Small reads are served from a window, which grows while reads are sequential and is
 * small while they are random. Large reads bypass it.
 */
final class ChunkedInput implements StoreInput {
    private static final int MIN_WINDOW = 64 << 10;
    private static final int MAX_WINDOW = 4 << 20;

    private final ChunkedFileReader file;
    private byte[] window = new byte[0];
    private int filled;
    private long windowStart;
    private int windowSize = MIN_WINDOW;

    private volatile boolean unused = true;

    ChunkedInput(ChunkedFileReader file) {
        this.file = file;
    }

    @Override
    public long length() {
        return file.length();
    }

    @Override
    public int read(long position, byte[] target, int offset, int length) {
        unused = false;
        if (position >= length()) {
            return -1;
        }
        if (length == 0) {
            return 0;
        }
        if (length >= MIN_WINDOW) {
            return file.read(position, target, offset, Math.min(length, MAX_WINDOW));
        }
        return readWindow(position, target, offset, length);
    }

    private synchronized int readWindow(long position, byte[] target, int offset, int length) {
        if (position < windowStart || position >= windowStart + filled) {
            boolean sequential = filled > 0 && position == windowStart + filled;
            windowSize = sequential ? Math.min(MAX_WINDOW, 2 * windowSize) : MIN_WINDOW;
            filled = 0; // a failed read leaves other bytes in the window
            int wanted = (int) Math.min(windowSize, length() - position);
            if (window.length < wanted) {
                window = new byte[wanted];
            }
            int read = file.read(position, window, 0, wanted);
            windowStart = position;
            filled = read;
        }
        int from = (int) (position - windowStart);
        int count = Math.min(length, filled - from);
        System.arraycopy(window, from, target, offset, count);
        return count;
    }

    @Override
    public synchronized void close() {
        unused = false;
        window = new byte[0];
        filled = 0;
        file.close();
    }

    /** Whether it was neither read nor closed. */
    boolean isUnused() {
        return unused;
    }
}
