package io.rondo.commit.run;

import io.rondo.base.time.Clock;
import io.rondo.commit.output.DirectoryOutput;
import io.rondo.engine.planned.io.ServerLedger;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A run's place in a database server, with the key {@code run.SCOPE.ID.NAME} for each entry.
 *
 * <p>Its hold is the entry {@code alive}: the holder's name, the time of its last beat, and whether it had a lock of that
 * name then. The holder is dead if that lock is released, if its {@link LocalWitness} says so, or if the beat is too old.
 */
final class LedgerPlace implements RunPlace {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerPlace.class);
    private static final String ALIVE = "alive";
    private static final Pattern BEAT = Pattern.compile("([0-9a-f-]{36}) ([0-9]{1,18}) (true|false)");

    private final ServerLedger ledger;
    private final String id;
    private final Clock clock;

    /** Null unless this process has the hold. Guarded by this object's monitor. */
    private Holder holder;

    private record Holder(String name, LocalWitness witness, Future<?> beating) {}

    private LedgerPlace(ServerLedger ledger, String id, Clock clock) {
        this.ledger = ledger;
        this.id = id;
        this.clock = clock;
    }

    /** Makes a place and holds it. Its first entry is the heartbeat, and its first holder is named after it. */
    static RunPlace make(ServerLedger ledger, Clock clock) throws IOException {
        LedgerPlace place = new LedgerPlace(ledger, UUID.randomUUID().toString(), clock);
        if (!place.hold(place.id, Optional.empty())) {
            throw new IOException(place.uri() + " cannot be written");
        }
        return place;
    }

    /** The places of the ledger's user among some of its keys. */
    static List<RunPlace> among(List<String> keys, ServerLedger ledger, Clock clock) {
        int start = prefix(ledger).length();
        return keys.stream()
                .filter(key -> key.startsWith(prefix(ledger)) && key.length() > start + ID_LENGTH)
                .map(key -> key.substring(start, start + ID_LENGTH))
                .distinct()
                .<RunPlace>map(id -> new LedgerPlace(ledger, id, clock))
                .toList();
    }

    /** Empty unless the URI is that of a place of the ledger's user. */
    static Optional<RunPlace> at(String uri, ServerLedger ledger, Clock clock) {
        RunPlace place = new LedgerPlace(ledger, RunPlace.idIn(uri), clock);
        return place.uri().equals(uri) ? Optional.of(place) : Optional.empty();
    }

    static boolean isInDatabase(String uri) {
        return uri.startsWith("jdbc:");
    }

    private static String prefix(ServerLedger ledger) {
        return Ledgers.RUNS + ledger.scope() + ".";
    }

    private String key(String name) {
        return prefix(ledger) + id + "." + name;
    }

    @Override
    public String uri() {
        return ledger.address() + "/." + ledger.scope() + ".rondo-" + RUN + id;
    }

    @Override
    public boolean isOf(DirectoryOutput output) {
        return false;
    }

    @Override
    public boolean isOwn() {
        return true;
    }

    /** Other users of the database may write to its ledger. */
    @Override
    public boolean isPrivate() {
        return false;
    }

    @Override
    public boolean vouchesFor(String output) {
        return false;
    }

    @Override
    public boolean exists() throws IOException {
        return !ledger.keys(key("")).isEmpty();
    }

    @Override
    public boolean takeOver() throws IOException {
        Optional<String> last = ledger.get(key(ALIVE));
        Matcher beat = BEAT.matcher(last.orElse(""));
        boolean taken = (beat.matches() ? isDead(beat) : exists())
                && hold(UUID.randomUUID().toString(), last);
        if (taken && beat.matches()) {
            LocalWitness.forget(beat.group(1));
        }
        return taken;
    }

    private boolean isDead(Matcher beat) throws IOException {
        String name = beat.group(1);
        Duration age = Duration.ofMillis(clock.millis() - Long.parseLong(beat.group(2)));
        return LocalWitness.sawDeathOf(name)
                || (!LocalWitness.seesAlive(name)
                        && (age.compareTo(Heartbeat.DEAD_AFTER) >= 0
                                || (Boolean.parseBoolean(beat.group(3)) && ledger.isReleased(name, age))));
    }

    /** A lock may outlast a lost machine, but that is worth a wait only if the run has committed. */
    @Override
    public Optional<String> remoteBeat() throws IOException {
        Matcher beat = BEAT.matcher(ledger.get(key(ALIVE)).orElse(""));
        boolean inDoubt = beat.matches()
                && !LocalWitness.seesAlive(beat.group(1))
                && (!Boolean.parseBoolean(beat.group(3)) || new RunLog(this).hasCommitted());
        return inDoubt ? Optional.of(beat.group()) : Optional.empty();
    }

    private synchronized boolean hold(String name, Optional<String> last) throws IOException {
        LocalWitness witness = LocalWitness.of(name);
        try {
            if (ledger.compareAndSet(key(ALIVE), last, name + " " + clock.millis() + " " + ledger.lock(name))) {
                holder = new Holder(name, witness, Beats.repeat(() -> beat(clock.millis())));
            }
            return holder != null;
        } finally {
            if (holder == null) {
                ledger.unlock();
                witness.remove();
            }
        }
    }

    /** Also takes the lock again if its connection has broken. */
    private synchronized void beat(long millis) {
        try {
            Optional<String> own = holder == null
                    ? Optional.empty()
                    : ledger.get(key(ALIVE)).filter(beat -> beat.startsWith(holder.name));
            if (own.isPresent()) {
                ledger.compareAndSet(key(ALIVE), own, holder.name + " " + millis + " " + ledger.lock(holder.name));
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("the heartbeat of {} cannot be replaced: {}", uri(), e.toString());
        }
    }

    @Override
    public boolean isAt(String uri) {
        return uri().equals(uri);
    }

    @Override
    public boolean writeOnce(String name, byte[] content) throws IOException {
        return ledger.compareAndSet(
                key(name), Optional.empty(), Base64.getEncoder().encodeToString(content));
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        try {
            return ledger.get(key(name)).map(Base64.getDecoder()::decode);
        } catch (IllegalArgumentException e) {
            throw new IOException("its " + name + " is damaged", e);
        }
    }

    /** The random value tells this writer from an earlier one. */
    @Override
    public boolean mark(String name) throws IOException {
        return ledger.compareAndSet(
                key(name), Optional.empty(), UUID.randomUUID().toString());
    }

    @Override
    public boolean has(String name) throws IOException {
        return ledger.get(key(name)).isPresent();
    }

    /** A database removes all entries in one transaction. */
    @Override
    public synchronized void remove(String first) throws IOException {
        ledger.remove(ledger.keys(key("")));
        release();
    }

    /** Leaves a beat that is too old, so that nobody has to wait. */
    @Override
    public synchronized void close() {
        beat(0);
        release();
    }

    private void release() {
        if (holder != null) {
            holder.beating.cancel(false);
            holder.witness.remove();
            ledger.unlock();
            holder = null;
        }
    }
}
