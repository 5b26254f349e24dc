package io.rondo.base.rpc.grpc;

import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.base.rpc.Address;
import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this process's clock with those of the daemons that it calls, as NTP does: now and then a call asks when it
 * arrived and when it was answered. Refusals tell that too, since a wrong clock may be their reason. Thread-safe.
 */
final class ClockOffsets implements Monitored {
    private static final Logger LOG = LoggerFactory.getLogger(ClockOffsets.class);
    private static final Pattern TIMES = Pattern.compile("(\\d{1,15}) (\\d{1,15})");
    private static final long INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long KEEP_NANOS = Duration.ofMinutes(2).toNanos();
    private static final long WARNING_MILLIS = 10_000;

    private final Clock clock;
    private final Map<Address, Offset> byPeer = new ConcurrentHashMap<>();
    private boolean warned;

    /** @param millis positive if this process is ahead */
    private record Offset(Address peer, long millis, long measuredNanos) {}

    ClockOffsets(Clock clock) {
        this.clock = clock;
    }

    /** What a server tells a caller that has asked. */
    static String times(long arrivedMillis, long answeredMillis) {
        return arrivedMillis + " " + answeredMillis;
    }

    /** Whether the next call to this peer should ask. */
    boolean isDue(Address peer) {
        Offset last = byPeer.get(peer);
        return last == null || clock.nanos() - last.measuredNanos() > INTERVAL_NANOS;
    }

    /**
     * Takes the smallest offset that explains a reply, so a slow network or a pause never looks like a wrong clock.
     *
     * @param times null if the reply has none
     */
    synchronized void answered(Address peer, long sentNanos, String times) {
        Matcher theirs = TIMES.matcher(Objects.requireNonNullElse(times, ""));
        if (!theirs.matches()) {
            return;
        }
        long received = clock.millis();
        long sent = received - TimeUnit.NANOSECONDS.toMillis(clock.nanos() - sentNanos);
        long atLeast = sent - Long.parseLong(theirs.group(1));
        long atMost = received - Long.parseLong(theirs.group(2));
        byPeer.put(peer, new Offset(peer, Math.max(atLeast, Math.min(0, atMost)), clock.nanos()));
        largest().ifPresent(this::logChange);
    }

    private void logChange(Offset largest) {
        long millis = Math.abs(largest.millis());
        if (!warned && millis > WARNING_MILLIS) {
            warned = true;
            LOG.warn(
                    "The clock of this host is {} s {} that of {}. Run NTP on both: tokens and certificates expire by the clock.",
                    Math.round(millis / 1e3),
                    largest.millis() > 0 ? "ahead of" : "behind",
                    largest.peer());
        } else if (warned && millis < WARNING_MILLIS / 2) {
            warned = false;
            LOG.info("The clock of this host agrees again with those of the daemons that it calls.");
        }
    }

    private Optional<Offset> largest() {
        long now = clock.nanos();
        byPeer.values().removeIf(offset -> now - offset.measuredNanos() > KEEP_NANOS);
        return byPeer.values().stream().max(Comparator.comparingLong(offset -> Math.abs(offset.millis())));
    }

    @Override
    public void read(Readings out) {
        out.gauge(
                "rondo_clock_offset_seconds",
                "Largest difference to the clock of a daemon that was called lately; positive if this one is ahead.",
                largest().map(Offset::millis).orElse(0L) / 1e3);
    }
}
