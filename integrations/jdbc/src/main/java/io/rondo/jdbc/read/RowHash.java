package io.rondo.jdbc.read;

/** A hash of 64 bits over raw values. Positions store it, so it must never change. */
public final class RowHash {
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private RowHash() {}

    /** Continues a hash with the values from {@code from} up to {@code to}. */
    static long of(long start, Object[] values, int from, int to) {
        long hash = start;
        for (int i = from; i < to; i++) {
            if (values[i] instanceof String text) {
                for (int at = 0; at < text.length(); at++) {
                    hash = mixed(hash, text.charAt(at));
                }
                hash = mixed(hash, ~text.length());
            } else if (values[i] instanceof byte[] bytes) {
                for (byte each : bytes) {
                    hash = mixed(hash, each);
                }
                hash = mixed(hash, Long.MIN_VALUE + bytes.length);
            } else if (values[i] instanceof Double number) {
                hash = mixed(hash, Double.doubleToLongBits(number));
            } else {
                hash = values[i] == null ? mixed(mixed(hash, Long.MAX_VALUE), 0) : mixed(hash, (Long) values[i]);
            }
        }
        return hash;
    }

    public static long mixed(long hash, long value) {
        long product = ((hash + GOLDEN_RATIO) ^ value) * GOLDEN_RATIO;
        return product ^ (product >>> Integer.SIZE);
    }
}
