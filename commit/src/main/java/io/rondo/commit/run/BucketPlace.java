package io.rondo.commit.run;

import io.rondo.base.error.RondoException;
import io.rondo.base.time.Clock;
import io.rondo.commit.output.DirectoryOutput;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.Content;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A run's place in a bucket, where an entry is an object that is written on the condition that it is absent. It lies
 * beside the output and not within it: it must outlast a removal of the output, and be found by tomorrow's run, which
 * has another directory and the same tables.
 */
final class BucketPlace implements RunPlace {
    private static final String ALIVE = "alive";

    private final BucketStorage bucket;
    private final String uri;
    private final Clock clock;
    private Optional<BucketHeartbeat> hold = Optional.empty();

    interface Removal {
        void run() throws IOException;
    }

    BucketPlace(BucketStorage bucket, String uri, Clock clock) {
        this.bucket = bucket;
        this.uri = uri;
        this.clock = clock;
    }

    /** Makes a place and holds it. Its first object is the heartbeat, so it never looks like that of a dead run. */
    static BucketPlace makeBeside(DirectoryOutput output, BucketStorage bucket, Clock clock) throws IOException {
        BucketPlace place = new BucketPlace(bucket, output.hiddenPrefix() + RUN + UUID.randomUUID(), clock);
        if (!place.hold(Optional.empty())) {
            throw new IOException(place.entry(ALIVE) + " cannot be written");
        }
        return place;
    }

    /** Says of a denial beside an output why a job goes there at all. */
    static RondoException explained(RondoException refusal, String output) {
        return refusal.code().equals("access-denied")
                ? new RondoException(
                        refusal.kind(),
                        refusal.code(),
                        refusal.getMessage()
                                + " A run without a cluster keeps its record one directory above its output " + output
                                + ". Grant the rights there too, or write deeper, as to " + output + "/out.")
                : refusal;
    }

    /** The places in a directory, of all outputs. */
    static List<RunPlace> in(BucketStorage bucket, String directory, Clock clock) throws IOException {
        if (bucket.stat(directory).filter(Entry::directory).isEmpty()) {
            return List.of();
        }
        return bucket.list(directory).stream()
                .filter(entry -> entry.directory() && RunPlace.isName(bucket.name(entry)))
                .<RunPlace>map(entry -> new BucketPlace(bucket, entry.uri().replaceFirst("/$", ""), clock))
                .toList();
    }

    private String entry(String name) {
        return uri + "/" + name;
    }

    @Override
    public String uri() {
        return uri;
    }

    @Override
    public boolean isOf(DirectoryOutput output) {
        return isAt(output.hiddenPrefix() + RUN + id());
    }

    /** Objects have no owner to go by. Those who may write here may also destroy the output itself. */
    @Override
    public boolean isOwn() {
        return true;
    }

    @Override
    public boolean vouchesFor(String output) {
        String root = uri.substring(0, uri.indexOf('/', uri.indexOf("//") + 2) + 1);
        return withOneScheme(output).startsWith(withOneScheme(root));
    }

    /** Some servers go on listing a directory that has become empty. */
    @Override
    public boolean exists() throws IOException {
        return !BucketLayout.objects(bucket, uri).isEmpty();
    }

    @Override
    public boolean takeOver() throws IOException {
        Optional<Content> last = bucket.get(entry(ALIVE));
        return (last.isPresent() || exists()) && hold(last);
    }

    @Override
    public Optional<String> remoteBeat() throws IOException {
        return read(ALIVE)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .filter(beat -> !LocalWitness.seesAlive(beat.split(" ", 2)[0]));
    }

    private boolean hold(Optional<Content> last) throws IOException {
        hold = BucketHeartbeat.take(bucket, entry(ALIVE), last, clock);
        return hold.isPresent();
    }

    @Override
    public boolean isAt(String other) {
        return withOneScheme(other).equals(withOneScheme(uri));
    }

    private static String withOneScheme(String uri) {
        return uri.replaceFirst("^s3a:", "s3:");
    }

    /**
     * Evidence: the entry's ETag, or the refusal of the condition. The first writer may be refused too, if its request
     * was sent twice, so the entry that stands has to be read.
     */
    @Override
    public boolean writeOnce(String name, byte[] content) throws IOException {
        return bucket.putIfAbsent(entry(name), content);
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        return bucket.get(entry(name)).map(Content::bytes);
    }

    @Override
    public boolean mark(String name) throws IOException {
        return writeOnce(name, new byte[0]);
    }

    @Override
    public boolean has(String name) throws IOException {
        return read(name).isPresent();
    }

    @Override
    public void remove(String first) throws IOException {
        bucket.delete(List.of(entry(first)));
        Removal rest = () ->
                bucket.delete(bucket.listTree(uri).stream().map(Entry::uri).toList());
        if (hold.isPresent()) {
            hold.get().during(rest);
        } else {
            rest.run();
        }
    }

    @Override
    public void close() {
        hold.ifPresent(Hold::close);
        hold = Optional.empty();
    }
}
