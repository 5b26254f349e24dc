package io.rondo.base.time;

/** The time. Measure durations with {@link #nanos}, as {@link #millis} may jump. */
public interface Clock {
    /** Returns milliseconds since 1970. */
    long millis();

    /** Returns monotonic nanoseconds since an arbitrary moment. */
    long nanos();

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
