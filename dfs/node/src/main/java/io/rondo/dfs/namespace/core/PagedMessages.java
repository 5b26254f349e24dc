package io.rondo.dfs.namespace.core;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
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
        private final ByteArrayOutputStream page = new ByteArrayOutputStream();

        Writer(Consumer<byte[]> pages) {
            this.pages = pages;
        }

        void put(byte[] message) {
            write(ByteBuffer.allocate(Integer.BYTES).putInt(message.length).array());
            write(message);
        }

        private void write(byte[] bytes) {
            for (int at = 0; at < bytes.length; ) {
                int count = Math.min(bytes.length - at, PAGE - page.size());
                page.write(bytes, at, count);
                at += count;
                if (page.size() == PAGE) {
                    flush();
                }
            }
        }

        /** Passes on the last page. */
        void flush() {
            if (page.size() > 0) {
                pages.accept(page.toByteArray());
                page.reset();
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
