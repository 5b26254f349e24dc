package io.rondo.base.log;

import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Tells a daemon's log when something stops working and when it works again, however often it is tried. Reminders come
 * after a minute, then less often, and at last every hour. Commands tell their user in other ways. Thread-safe.
 */
public final class Outage {
    private static final long FIRST_REMINDER = Duration.ofMinutes(1).toNanos();
    private static final long LONGEST_PAUSE = Duration.ofHours(1).toNanos();

    private final Logger log;
    private final String subject;
    private final long graceNanos;
    private final Clock clock;

    private volatile boolean failing;
    private boolean told;
    private long since;
    private long due;

    /**
     * @param subject begins the lines: "The store"
     * @param grace shorter outages are not logged
     */
    public Outage(Logger log, String subject, Duration grace, Clock clock) {
        this.log = log;
        this.subject = subject;
        this.graceNanos = grace.toNanos();
        this.clock = clock;
    }

    /** Notes a try that has failed. */
    public synchronized void failed(String why) {
        if (!failing) {
            failing = true;
            since = clock.nanos();
            due = graceNanos;
        }
        long lasted = clock.nanos() - since;
        if (lasted >= due && ProcessLog.isOfDaemon()) {
            if (told) {
                log.warn("{} is still unavailable after {} s: {}", subject, seconds(), why);
            } else {
                log.warn("{} is unavailable: {}", subject, why);
            }
            told = true;
            due = lasted + Math.min(LONGEST_PAUSE, Math.max(FIRST_REMINDER, lasted));
        }
    }

    /** Notes a try that has succeeded. The end is a warning too, so that whoever sees the beginning sees it. */
    public void succeeded() {
        if (failing) {
            end();
        }
    }

    private synchronized void end() {
        if (told) {
            log.warn("{} is available again after {} s", subject, seconds());
        }
        failing = false;
        told = false;
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(clock.nanos() - since);
    }
}
