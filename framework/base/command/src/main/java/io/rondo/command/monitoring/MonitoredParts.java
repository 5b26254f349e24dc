package io.rondo.command.monitoring;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.base.net.StrangerConnections;
import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of the daemons in this process. Each is read on a thread of its own, so a disk or a leader that hangs
 * costs a scrape a few seconds and that part's metrics, and the process one thread. Thread-safe.
 */
public final class MonitoredParts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MonitoredParts.class);

    /** Scrapes within this time share their values, so that no number of them can load a leader. */
    private static final long SHARED_NANOS = Duration.ofMillis(500).toNanos();

    private final Duration timeout;
    private final List<Part> parts = new CopyOnWriteArrayList<>();

    /** At most one for each part, since scrapes share a reading that is under way. */
    private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("metrics"));

    /** @param timeout how long a scrape waits for a part */
    public MonitoredParts(Duration timeout) {
        this.timeout = timeout;
    }

    /** @param daemon the value of the label {@code daemon}, which tells several in one process apart */
    public void add(String daemon, List<Monitored> more) {
        more.forEach(part -> parts.add(new Part(daemon, part)));
    }

    /** Empty if the process is healthy. Does not block. */
    List<String> problems() {
        return parts.stream()
                .flatMap(part -> part.source.problem().stream())
                .distinct()
                .toList();
    }

    List<Readings.Reading> read() {
        Readings own = new Readings();
        own.gauge("rondo_time_seconds", "The clock of this host, since 1970.", Clock.SYSTEM.millis() / 1e3);
        own.flag("rondo_healthy", "Whether /health answers yes.", problems().isEmpty());
        own.counter(
                "rondo_stranger_connections_total",
                "Connections that ended without a valid credential, health checks too, or for breaking a limit.",
                StrangerConnections.count());

        List<Readings.Reading> all = new ArrayList<>();
        int unread = 0;
        for (CompletableFuture<List<Readings.Reading>> values :
                parts.stream().map(Part::values).toList()) {
            try {
                all.addAll(values.join());
            } catch (CompletionException e) {
                LOG.debug("some metrics could not be read", e);
                unread++;
            }
        }
        own.gauge("rondo_unread_parts", "Parts that failed or hung in this scrape, whose metrics are missing.", unread);
        all.addAll(own.all());
        return all;
    }

    private final class Part {
        private final String daemon;
        private final Monitored source;
        private CompletableFuture<List<Readings.Reading>> reading;
        private CompletableFuture<List<Readings.Reading>> inTime;
        private long begun;

        Part(String daemon, Monitored source) {
            this.daemon = daemon;
            this.source = source;
        }

        synchronized CompletableFuture<List<Readings.Reading>> values() {
            if (reading == null || (reading.isDone() && System.nanoTime() - begun > SHARED_NANOS)) {
                begun = System.nanoTime();
                reading = CompletableFuture.supplyAsync(this::readNow, threads);
                inTime = reading.copy().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
            }
            return inTime;
        }

        private List<Readings.Reading> readNow() {
            Readings out = new Readings().with("daemon", daemon);
            try {
                source.read(out);
            } catch (Exception e) {
                throw new CompletionException(e);
            }
            return out.all();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
