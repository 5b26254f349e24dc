package io.rondo.jobmaster.server;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workers that have polled this master lately, whether it has led or sent them on, and their addresses.
 *
 * <p>It refuses a worker that announces the address of another live one, since reducers would look for its outputs at the
 * other. A newcomer may be the other's restart, so it is served until the other proves to be alive. A refused worker
 * falls silent for the core, which gives it up as any lost one. Thread-safe.
 */
final class WorkerAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerAddresses.class);
    /** A single poll may have been under way when its worker died. */
    private static final int POLLS_THAT_PROVE_LIFE = 2;

    /** A running worker polls more often, even if it is refused. */
    private static final long RUNNING_NANOS = Duration.ofSeconds(12).toNanos();

    private final long timeoutNanos;
    private final LongSupplier nanos;
    /** By address and worker. */
    private final Map<String, Map<String, Claim>> claims = new HashMap<>();

    private long sweptAt;

    private static final class Claim {
        private String from;
        private long sequence;
        private long cameAt;
        private long heardAt;
        private long polls;
        private boolean logged;
        private boolean refused;
        /** How many polls each earlier worker at the address had made when this one came. */
        private final Map<String, Long> earlier = new HashMap<>();
    }

    /** @param timeout after which a silent worker is lost */
    WorkerAddresses(Duration timeout, LongSupplier nanos) {
        this.timeoutNanos = timeout.toNanos();
        this.nanos = nanos;
        this.sweptAt = nanos.getAsLong();
    }

    /** Notes a poll. Throws USER {@code address-in-use}. */
    synchronized void admit(WorkerProtocol.Poll poll, Caller caller) {
        long now = nanos.getAsLong();
        sweep(now);
        Map<String, Claim> all = claims.computeIfAbsent(poll.bulk(), address -> new HashMap<>());
        Claim own = all.get(poll.worker());
        if (own == null) {
            own = new Claim();
            own.cameAt = now;
            own.from = caller.address();
            for (Map.Entry<String, Claim> other : all.entrySet()) {
                if (other.getValue().refused) { // it does not inherit the address from a worker that restarts
                    other.getValue().earlier.put(poll.worker(), 0L);
                } else {
                    own.earlier.put(other.getKey(), other.getValue().polls);
                }
            }
            all.put(poll.worker(), own);
        }
        own.heardAt = now;
        if (poll.sequence() > own.sequence) {
            own.sequence = poll.sequence();
            own.polls++;
        }
        own.earlier.keySet().retainAll(all.keySet());
        own.refused = false;
        for (Map.Entry<String, Long> earlier : own.earlier.entrySet()) {
            Claim holder = all.get(earlier.getKey());
            if (now - holder.heardAt <= timeoutNanos && holder.polls - earlier.getValue() >= POLLS_THAT_PROVE_LIFE) {
                String why = "The worker " + poll.worker() + " (calling from " + own.from + ") announces " + poll.bulk()
                        + ", the address of the live worker " + earlier.getKey() + " (calling from " + holder.from
                        + "), and gets no work. Give each worker a rondo.host or --port of its own. Workers on several"
                        + " hosts can share only a bundle from bin/secrets pool.";
                if (!own.logged) {
                    own.logged = true;
                    LOG.warn("{}", why);
                }
                own.refused = true;
                throw RondoException.user("address-in-use", why);
            }
        }
    }

    /** The time since each worker's last poll. All masters leave a worker out after the same time, whenever they sweep. */
    synchronized Map<String, Long> millisAgo() {
        long now = nanos.getAsLong();
        sweep(now);
        Map<String, Long> ages = new HashMap<>();
        claims.values()
                .forEach(all -> all.forEach((worker, claim) -> ages.put(
                        String.valueOf(worker),
                        Duration.ofNanos(now - claim.heardAt).toMillis())));
        ages.values().removeIf(age -> age > Duration.ofNanos(memoryNanos()).toMillis());
        return ages;
    }

    /** The address of each running worker. One is there twice if two workers poll with it, but not after a restart. */
    synchronized List<String> addresses() {
        long now = nanos.getAsLong();
        List<String> addresses = new ArrayList<>();
        claims.forEach((address, all) -> {
            long sinceLastCame = all.values().stream()
                    .mapToLong(claim -> now - claim.cameAt)
                    .min()
                    .orElse(0);
            all.values().stream()
                    .filter(claim -> now - claim.heardAt <= Math.min(RUNNING_NANOS, sinceLastCame))
                    .forEach(claim -> addresses.add(String.valueOf(address)));
        });
        return addresses;
    }

    /** A refused worker pauses between its polls, and must be remembered meanwhile. */
    private long memoryNanos() {
        return timeoutNanos + Duration.ofMinutes(1).toNanos();
    }

    private void sweep(long now) {
        long memory = memoryNanos();
        if (now - sweptAt > memory) {
            sweptAt = now;
            claims.values().forEach(all -> all.values().removeIf(claim -> now - claim.heardAt > memory));
            claims.values().removeIf(Map::isEmpty);
        }
    }
}
