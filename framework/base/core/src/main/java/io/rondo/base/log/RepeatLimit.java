package io.rondo.base.log;

import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/** Lets a burst of events with the same key pass, and then one in each interval. Its memory is bounded. Thread-safe. */
public final class RepeatLimit {
    private static final int MAX_KEYS = 1_000;

    private final int burst;
    private final long intervalNanos;
    private final Clock clock;
    private final Map<String, Allowance> leastRecentFirst = new LinkedHashMap<>();

    /** @param full the time at which a whole burst is allowed again */
    private record Allowance(long full, long held) {}

    public RepeatLimit(int burst, Duration interval, Clock clock) {
        this.burst = burst;
        this.intervalNanos = interval.toNanos();
        this.clock = clock;
    }

    /** Empty if the event is held back; else how many were since the last that passed. */
    public synchronized OptionalLong pass(String key) {
        long now = clock.nanos();
        Allowance before = Objects.requireNonNullElse(leastRecentFirst.remove(key), new Allowance(now, 0));
        if (leastRecentFirst.size() >= MAX_KEYS) {
            leastRecentFirst.remove(leastRecentFirst.keySet().iterator().next());
        }
        long owed = Math.max(0, before.full() - now);
        if (owed > (burst - 1) * intervalNanos) {
            leastRecentFirst.put(key, new Allowance(before.full(), before.held() + 1));
            return OptionalLong.empty();
        }
        leastRecentFirst.put(key, new Allowance(now + owed + intervalNanos, 0));
        return OptionalLong.of(before.held());
    }

    /** The end of a line before which this many were held back. */
    public static String note(long held) {
        return held == 0 ? "" : " (" + held + " such lines were left out)";
    }
}
