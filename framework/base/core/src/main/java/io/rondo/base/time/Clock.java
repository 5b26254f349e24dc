package io.rondo.base.time;

/** The time. Measure durations with {@link #nanos}, as {@link #millis} may jump. */
public interface Clock {
    /** Returns milliseconds since 1970. */
    long millis();

    /** Returns monotonic nanoseconds since an arbitrary moment. */
    long nanos();

    /** Returns how long a timer must wait for {@link #millis} to advance by this much. Only a test's clock differs. */
    default long realMillis(long millis) {
        return millis;
    }

    Clock SYSTEM = new Clock() {
        @Override
        public long millis() {
            return System.currentTimeMillis();
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }
    };
}
