package io.rondo.engine.data.storage;

import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * One job's hold on an output in a bucket, for Rondo's commit and Hadoop's alike. Every step may be repeated after a crash.
 *
 * <pre>
 * NAME/_rondo/reserved    written if absent, so it chooses one of several jobs; names that job
 * NAME/_rondo/JOB/holder  its copy, which keeps others out: a late deletion can hit the first, but not this
 * </pre>
 */
public final class BucketReservation {
    private static final String COPY = "/holder";

    private final BucketStorage bucket;
    private final String job;
    private final String hiddenOfAll;
    private final String reservation;
    private final String ownCopy;

    /** @param job the first word of its claim, and the name of its hidden directory */
    public BucketReservation(BucketStorage bucket, String output, String job) {
        String inside = BucketLayout.prefix(bucket, output);
        this.bucket = bucket;
        this.job = job;
        this.hiddenOfAll = inside + BucketLayout.HIDDEN + "/";
        this.reservation = inside + BucketLayout.RESERVATION;
        this.ownCopy = hiddenOfAll + job + COPY;
    }

    /**
     * Reserves the output unless it is reserved, and returns the holder's claim. If that is this job's, the caller must
     * then list the output and look for a {@link #rival}: of two jobs at least one sees the other.
     */
    public Optional<String> take(String claim) throws IOException {
        Optional<String> holder = holder(); // first, since a server that ignores conditions would replace it
        byte[] bytes = claim.getBytes(StandardCharsets.UTF_8);
        if (holder.isEmpty()) {
            holder = bucket.putIfAbsent(reservation, bytes) ? Optional.of(claim) : holder();
        }
        if (isOurs(holder)) {
            bucket.put(ownCopy, bytes);
        }
        return holder;
    }

    public boolean isOurs(Optional<String> claim) {
        return claim.filter(text -> text.startsWith(job + " ")).isPresent();
    }

    /** The claim in the reservation, or else in any copy. */
    public Optional<String> holder() throws IOException {
        Optional<String> named = read(reservation);
        return named.isPresent() ? named : firstCopy(hiddenObjects(), true);
    }

    /** The claim of another job that has its copy among these objects. */
    public Optional<String> rival(List<Entry> objects) throws IOException {
        return firstCopy(objects, false);
    }

    /** The same from a listing of its own. */
    public Optional<String> rival() throws IOException {
        return rival(hiddenObjects());
    }

    private List<Entry> hiddenObjects() throws IOException {
        return bucket.listTree(hiddenOfAll.substring(0, hiddenOfAll.length() - 1));
    }

    private Optional<String> firstCopy(List<Entry> objects, boolean withOwn) throws IOException {
        for (Entry object : objects) {
            String uri = object.uri();
            boolean counts = uri.startsWith(hiddenOfAll + job + "/") ? withOwn && uri.equals(ownCopy) : isCopy(object);
            Optional<String> named = counts ? read(uri) : Optional.empty();
            if (named.isPresent()) {
                return named;
            }
        }
        return Optional.empty();
    }

    /** Whether the object is any job's copy. */
    public boolean isCopy(Entry object) {
        return object.uri().startsWith(hiddenOfAll) && object.uri().endsWith(COPY);
    }

    public boolean hasCopy() throws IOException {
        return isOurs(read(ownCopy));
    }

    /** Whether the reservation itself names this job. */
    public boolean isReserved() throws IOException {
        return isOurs(read(reservation));
    }

    public void dropCopy() throws IOException {
        bucket.delete(List.of(ownCopy));
    }

    /** Servers ignore conditions on deleting, so a late request may take the next job's. */
    public void dropReservation() throws IOException {
        if (isReserved()) {
            bucket.delete(List.of(reservation));
        }
    }

    private Optional<String> read(String uri) throws IOException {
        return bucket.get(uri).map(content -> new String(content.bytes(), StandardCharsets.UTF_8));
    }
}
