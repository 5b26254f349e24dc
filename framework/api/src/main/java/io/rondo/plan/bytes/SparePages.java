package io.rondo.plan.bytes;

import java.lang.ref.WeakReference;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The pages of finished buffers, for later ones: the collector would have to move each fresh page, often twice. The
 * references are weak, so they keep no memory from other uses. A page that it gives may hold anything. Thread-safe.
 */
public final class SparePages {
    public static final int BYTES = 128 << 10;

    private static final Deque<WeakReference<byte[]>> SPARE = new ConcurrentLinkedDeque<>();

    private SparePages() {}

    public static byte[] take() {
        for (WeakReference<byte[]> spare = SPARE.pollLast(); spare != null; spare = SPARE.pollLast()) {
            byte[] page = spare.get();
            if (page != null) {
                return page;
            }
        }
        return new byte[BYTES];
    }

    /** Takes an array that nobody uses any more, unless it has another length. */
    public static void offer(byte[] page) {
        if (page.length == BYTES) {
            SPARE.add(new WeakReference<>(page));
        }
    }
}
