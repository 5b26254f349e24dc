package io.rondo.jobmaster.server;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.client.CheckProtocol;
import io.rondo.dfs.client.CheckProtocol.Order;
import io.rondo.dfs.client.CheckProtocol.Received;
import io.rondo.dfs.client.CheckProtocol.Result;
import io.rondo.dfs.client.SettingsAnnouncer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Passes the checks of {@code bin/check} to the daemons, and keeps their results for the command: see {@link
 * CheckProtocol}. All is in memory alone, since the command repeats its order. Thread-safe.
 */
final class CheckBoard {
    /** An order that has not been repeated for so long is of a command that has ended. */
    private static final long LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** A daemon announces itself again a little later. */
    private static final long HOLD_MILLIS = SettingsAnnouncer.INTERVAL.toMillis() * 9 / 10;

    private static final int MAX_CHECKS = 4;
    private static final int MAX_TARGETS = 10_000;

    /** For the results of one check. They are sent in one reply. */
    private static final int MAX_BYTES = 3 << 20;

    private final Clock clock;
    private final Map<String, Check> checks = new LinkedHashMap<>();
    private final Set<CompletableFuture<List<Order>>> waiting = ConcurrentHashMap.newKeySet();

    private static final class Check {
        private final Order order;
        private final Map<List<Object>, Received> results = new LinkedHashMap<>();
        private long bytes;
        private long repeated;

        Check(Order order) {
            this.order = order;
        }
    }

    CheckBoard(Clock clock) {
        this.clock = clock;
    }

    /** Begins the check or keeps it alive, and returns its results so far. */
    List<Received> order(Order order) {
        if (order.id() == null || order.id().isEmpty()) {
            return List.of();
        }
        List<Received> results;
        boolean begun;
        synchronized (this) {
            dropEnded();
            begun = !checks.containsKey(order.id());
            if (begun && (checks.size() >= MAX_CHECKS || order.targets().size() > MAX_TARGETS)) {
                throw RondoException.user(
                        "too-many-checks",
                        "A master runs " + MAX_CHECKS + " checks at a time, of up to " + MAX_TARGETS
                                + " addresses. Try again in a minute.");
            }
            Check check = checks.computeIfAbsent(order.id(), id -> new Check(order));
            check.repeated = clock.nanos();
            results = List.copyOf(check.results.values());
        }
        if (begun) {
            waiting.forEach(daemon -> daemon.complete(List.of(order)));
        }
        return results;
    }

    /** The orders for a daemon, as soon as there is one; none if its next call is nearly due. */
    synchronized CompletableFuture<List<Order>> await() {
        dropEnded();
        List<Order> orders = checks.values().stream().map(check -> check.order).toList();
        if (!orders.isEmpty()) {
            return CompletableFuture.completedFuture(orders);
        }
        CompletableFuture<List<Order>> next = new CompletableFuture<>();
        waiting.add(next);
        return next.completeOnTimeout(List.of(), HOLD_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((given, failure) -> waiting.remove(next));
    }

    private void dropEnded() {
        checks.values().removeIf(check -> clock.nanos() - check.repeated > LIFETIME_NANOS);
    }

    /** A daemon with a certificate speaks only in that role, and replaces no result of another. */
    synchronized void take(Result result, Caller caller) {
        if (caller.certified() && (caller.role() == PeerRole.CLIENT || caller.role() != result.role())) {
            throw caller.forbidden(CheckProtocol.REPORT.name());
        }
        Check check = checks.get(result.id());
        int bytes = Wire.of(Result.class).encode(result).length;
        if (check != null && isComplete(result) && check.bytes + bytes <= MAX_BYTES) {
            check.bytes += bytes;
            check.results.put(
                    List.of(caller.name(), result.role(), result.name()),
                    new Received(result, result.clock() - clock.millis()));
        }
    }

    private static boolean isComplete(Result result) {
        return result.role() != null
                && result.name() != null
                && result.failures().stream()
                        .allMatch(one -> one.cause() != null
                                && one.why() != null
                                && one.target() != null
                                && one.target().port() != null
                                && one.target().address() != null);
    }
}
