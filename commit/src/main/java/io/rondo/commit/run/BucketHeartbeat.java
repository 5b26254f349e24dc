package io.rondo.commit.run;

import io.rondo.base.time.Clock;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.Content;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A hold in a bucket: an object with its holder's random name and the time, which the holder keeps replacing. Whoever
 * replaces one that is too old has taken over. The holder's machine need not wait so long, since it has a {@link
 * LocalWitness}.
 */
final class BucketHeartbeat implements Hold {
    private static final Logger LOG = LoggerFactory.getLogger(BucketHeartbeat.class);
    private static final Pattern BEAT = Pattern.compile("([0-9a-f-]{36}) ([0-9]{1,18})");

    private final BucketStorage bucket;
    private final String uri;
    private final Clock clock;
    private final String holder = UUID.randomUUID().toString();
    private final LocalWitness witness = LocalWitness.of(holder);
    private Future<?> beating;

    private BucketHeartbeat(BucketStorage bucket, String uri, Clock clock) {
        this.bucket = bucket;
        this.uri = uri;
        this.clock = clock;
    }

    /**
     * Empty if the last holder is alive, or another is faster.
     *
     * @param last the object's content, if it exists
     */
    static Optional<BucketHeartbeat> take(BucketStorage bucket, String uri, Optional<Content> last, Clock clock)
            throws IOException {
        Matcher beat = BEAT.matcher(last.map(BucketHeartbeat::text).orElse(""));
        if (beat.matches()
                && !LocalWitness.sawDeathOf(beat.group(1))
                && clock.millis() - Long.parseLong(beat.group(2)) < Heartbeat.DEAD_AFTER.toMillis()) {
            return Optional.empty();
        }
        BucketHeartbeat heartbeat = new BucketHeartbeat(bucket, uri, clock);
        boolean taken = false;
        try {
            taken = heartbeat.replace(last);
        } finally {
            if (!taken) {
                heartbeat.witness.remove();
            }
        }
        if (!taken) {
            return Optional.empty();
        }
        if (beat.matches()) {
            LocalWitness.forget(beat.group(1));
        }
        heartbeat.start();
        return Optional.of(heartbeat);
    }

    /** Evidence: the new ETag, or this holder's name read back. */
    private boolean replace(Optional<Content> last) throws IOException {
        byte[] beat = at(clock.millis());
        boolean written =
                last.isPresent() ? bucket.putIfMatch(uri, last.get().identity(), beat) : bucket.putIfAbsent(uri, beat);
        return written || own().isPresent();
    }

    /** Empty if the place is removed, or was taken over. */
    private Optional<Content> own() throws IOException {
        return bucket.get(uri).filter(content -> text(content).startsWith(holder));
    }

    private byte[] at(long millis) {
        return (holder + " " + millis).getBytes(StandardCharsets.UTF_8);
    }

    private static String text(Content content) {
        return new String(content.bytes(), StandardCharsets.UTF_8);
    }

    private synchronized void start() {
        beating = Beats.repeat(() -> beat(clock.millis()));
    }

    /** Returns false if the bucket cannot be reached. */
    private synchronized boolean beat(long millis) {
        try {
            Optional<Content> own = beating.isCancelled() ? Optional.empty() : own();
            if (own.isPresent()) {
                bucket.putIfMatch(uri, own.get().identity(), at(millis));
            }
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} cannot be replaced: {}", uri, e.toString());
            return false;
        }
    }

    /** Runs the removal of the object between two beats: on some servers, a beat would bring it back. */
    synchronized void during(BucketPlace.Removal removal) throws IOException {
        removal.run();
        beating.cancel(false);
    }

    /** Leaves a beat that is too old, or else the witness, so that nobody has to wait. */
    @Override
    public synchronized void close() {
        if (beat(0)) {
            witness.remove();
        } else {
            witness.close();
        }
        beating.cancel(false);
    }
}
