package io.rondo.dfs.namespace.core;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.Consumer;

/**
 * Stores messages of any length in pages. Each message has its length before it (int32) and may continue in the next
 * page.
 */
final class PagedMessages {
    private static final int PAGE = 1 << 20;

    private PagedMessages() {}

    /** Passes on each page when it is full. */
    static final class Writer {
        private final Consumer<byte[]> pages;
        private byte[] page = new byte[0];
        private int filled;

        Writer(Consumer<byte[]> pages) {
            this.pages = pages;
        }

        void put(byte[] message) {
            write(ByteBuffer.allocate(Integer.BYTES).putInt(message.length).array());
            write(message);
        }

        private void write(byte[] bytes) {
            for (int at = 0; at < bytes.length; ) {
                int count = Math.min(bytes.length - at, PAGE - filled);
                if (filled + count > page.length) {
                    page = Arrays.copyOf(page, Math.min(PAGE, 2 * (filled + count)));
                }
                System.arraycopy(bytes, at, page, filled, count);
                filled += count;
                at += count;
                if (filled == PAGE) {
                    flush();
                }
            }
        }

        /** Passes on the last page. */
        void flush() {
            if (filled > 0) {
                pages.accept(Arrays.copyOf(page, filled));
                filled = 0;
            }
        }
    }

    /** Reads one message at a time. */
    static final class Reader {
        private final Iterator<byte[]> pages;
        private ByteBuffer page = ByteBuffer.allocate(0);

        Reader(Iterator<byte[]> pages) {
            this.pages = pages;
        }

        boolean hasNext() {
            while (!page.hasRemaining() && pages.hasNext()) {
                page = ByteBuffer.wrap(pages.next());
            }
            return page.hasRemaining();
        }

        byte[] next() {
            return take(ByteBuffer.wrap(take(Integer.BYTES)).getInt());
        }

        private byte[] take(int length) {
            byte[] bytes = new byte[length];
            for (int filled = 0; filled < length; ) {
                if (!hasNext()) {
                    throw new IllegalStateException("the snapshot ends in the middle of a message");
                }
                int count = Math.min(length - filled, page.remaining());
                page.get(bytes, filled, count);
                filled += count;
            }
            return bytes;
        }
    }
}
