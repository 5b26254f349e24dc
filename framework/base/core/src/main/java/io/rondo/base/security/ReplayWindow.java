package io.rondo.base.security;

/**
 * The numbers that one sender has used: the highest, and one bit for each of the {@value #WIDTH} numbers below it,
 * like the anti-replay window of RFC 6479. Its size does not grow with the number of calls. Thread-safe.
 */
final class ReplayWindow {
    /** How far a number may be below the highest. A sender has far fewer calls in flight to one receiver. */
    static final int WIDTH = 8_192;

    private final long[] used = new long[WIDTH / Long.SIZE];
    private long highest = -1;
    private long lastMillis;

    /** Marks a number as used. Returns false if it was used before, or is too low to tell. */
    synchronized boolean use(long number, long now) {
        if (number < 0 || number <= highest - WIDTH) {
            return false;
        }
        if (number - highest >= WIDTH) {
            java.util.Arrays.fill(used, 0);
        } else {
            for (long passed = highest + 1; passed <= number; passed++) {
                used[word(passed)] &= ~bit(passed);
            }
        }
        highest = Math.max(highest, number);
        if ((used[word(number)] & bit(number)) != 0) {
            return false;
        }
        used[word(number)] |= bit(number);
        lastMillis = now;
        return true;
    }

    /** Returns the time of the last number that was accepted. */
    synchronized long lastMillis() {
        return lastMillis;
    }

    private static int word(long number) {
        return (int) (number % WIDTH) / Long.SIZE;
    }

    private static long bit(long number) {
        return 1L << number % Long.SIZE;
    }
}
