package io.rondo.commit.run;

import io.rondo.base.time.Clock;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A hold where there are no locks, as on HDFS: a directory {@code alive-MILLIS}, which its holder keeps renaming to the
 * present time. Whoever renames one that is too old has taken over.
 */
final class Heartbeat implements Hold {
    static final Duration DEAD_AFTER = Duration.ofMinutes(2);
    static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(Heartbeat.class);
    private static final String ALIVE = "alive-";
    private static final Pattern NAME = Pattern.compile(ALIVE + "[0-9]{1,18}");

    private final OutputStorage storage;
    private final String place;
    private final Clock clock;
    private Future<?> beating;
    private String beat;

    private Heartbeat(OutputStorage storage, String place, Clock clock) {
        this.storage = storage;
        this.place = place;
        this.clock = clock;
        this.beat = at(clock.millis());
    }

    /** Makes the place too, so that it is never seen without a beat. */
    static Heartbeat begin(OutputStorage storage, String place, Clock clock) throws IOException {
        Heartbeat heartbeat = new Heartbeat(storage, place, clock);
        storage.makeDirectories(heartbeat.beat);
        return heartbeat.start();
    }

    static Optional<Entry> last(OutputStorage storage, String place) throws IOException {
        return storage.list(place).stream()
                .filter(entry -> NAME.matcher(storage.name(entry)).matches())
                .max(Comparator.comparingLong(entry -> millis(storage, entry)));
    }

    private static long millis(OutputStorage storage, Entry beat) {
        return Long.parseLong(storage.name(beat).substring(ALIVE.length()));
    }

    /** Empty if the beat is recent, or another is faster. */
    static Optional<Heartbeat> takeOver(OutputStorage storage, String place, Entry last, Clock clock)
            throws IOException {
        if (clock.millis() - millis(storage, last) < DEAD_AFTER.toMillis()) {
            return Optional.empty();
        }
        Heartbeat heartbeat = new Heartbeat(storage, place, clock);
        try {
            storage.move(last.uri(), heartbeat.beat);
        } catch (IOException e) {
            if (storage.stat(last.uri()).isPresent()) {
                throw e;
            }
            return Optional.empty();
        }
        return Optional.of(heartbeat.start());
    }

    private String at(long millis) {
        return place + "/" + ALIVE + millis;
    }

    private synchronized Heartbeat start() {
        beating = Beats.repeat(() -> renameTo(clock.millis()));
        return this;
    }

    private synchronized void renameTo(long millis) {
        try {
            if (!beating.isCancelled()) {
                storage.move(beat, at(millis));
                beat = at(millis);
            }
        } catch (IOException | RuntimeException e) { // also if the place is removed, or was taken over
            LOG.debug("{} cannot be renamed: {}", beat, e.toString());
        }
    }

    /** Leaves a beat that is too old, so that nobody has to wait. */
    @Override
    public synchronized void close() {
        renameTo(0);
        beating.cancel(false);
    }
}
