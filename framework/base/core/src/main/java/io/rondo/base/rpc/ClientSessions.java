package io.rondo.base.rpc;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Numbers a client's changing requests to one role's leader, so that each takes effect at most once. Thread-safe.
 *
 * <p>A leader answers a session's first request with {@code no-session}, whose message is a ticket, and the request is
 * sent again with that. A leader without sessions ignores the stamp and executes the request.
 *
 * <p>After an idle time, far shorter than leaders keep a session, further requests begin a new one. A request never
 * moves to another session: if its own has expired, it fails with {@code outcome-unknown}.
 */
public final class ClientSessions {
    private static final Duration MAX_IDLE = Duration.ofMinutes(1);

    private final Clock clock;
    private final Duration maxIdle;
    private final Supplier<UUID> ids;

    /** Null before the first change, and when a leader has forgotten it. */
    private Session current;

    public ClientSessions() {
        this(Clock.SYSTEM, MAX_IDLE, UUID::randomUUID);
    }

    /** For simulations. */
    public ClientSessions(Clock clock, Duration maxIdle, Supplier<UUID> ids) {
        this.clock = clock;
        this.maxIdle = maxIdle;
        this.ids = ids;
    }

    private static final class Session {
        final UUID id;
        final TreeSet<Long> awaited = new TreeSet<>();
        long ticket = RequestStamp.NO_TICKET;
        long next;

        /** When it began or its last success was sent. A refusal need not have come as far as the leader. */
        long usedNanos;

        long usedMillis;

        Session(UUID id) {
            this.id = id;
        }
    }

    /** Begins a request. The caller sends it as often as it needs, and closes it when it no longer waits. */
    public synchronized Change begin() {
        long nanos = clock.nanos();
        long millis = clock.millis();
        // The wall clock may be set back, and the monotonic one stops while the machine sleeps.
        if (current == null
                || nanos - current.usedNanos > maxIdle.toNanos()
                || millis - current.usedMillis > maxIdle.toMillis()) {
            current = new Session(ids.get());
            current.usedNanos = nanos;
            current.usedMillis = millis;
        }
        current.awaited.add(current.next);
        return new Change(current, current.next++, nanos, millis);
    }

    /** One request with all its tries. */
    public final class Change implements AutoCloseable {
        private final Session session;
        private final long number;
        private final long begunNanos;
        private final long begunMillis;

        private Change(Session session, long number, long begunNanos, long begunMillis) {
            this.session = session;
            this.number = number;
            this.begunNanos = begunNanos;
            this.begunMillis = begunMillis;
        }

        /** Makes one try, with a call that blocks. It calls twice if the session first needs its ticket. */
        public <A> A await(Function<RequestStamp, A> call) {
            RequestStamp stamp = stamp();
            try {
                return succeeded(call.apply(stamp));
            } catch (RondoException e) {
                if (bringsTicket(stamp, e)) {
                    return await(call);
                }
                throw e;
            }
        }

        /** The same with a call that does not block. */
        public <A> CompletableFuture<A> send(Function<RequestStamp, CompletableFuture<A>> call) {
            RequestStamp stamp = stamp();
            return call.apply(stamp)
                    .thenApply(this::succeeded)
                    .exceptionallyCompose(failure -> bringsTicket(stamp, RpcFailures.toRondoException(failure))
                            ? send(call)
                            : CompletableFuture.failedFuture(failure));
        }

        /** For a try that travels with other requests. Only {@link #await} and {@link #send} get a session its ticket. */
        public RequestStamp stamp() {
            synchronized (ClientSessions.this) {
                long lowest = session.awaited.isEmpty() ? number : Math.min(number, session.awaited.first());
                return new RequestStamp(session.id, session.ticket, number, lowest);
            }
        }

        private <A> A succeeded(A reply) {
            synchronized (ClientSessions.this) {
                if (begunNanos - session.usedNanos > 0) {
                    session.usedNanos = begunNanos;
                    session.usedMillis = begunMillis;
                }
            }
            return reply;
        }

        /** Notes a failure. Returns true if the request is to be sent again at once. */
        private boolean bringsTicket(RequestStamp sent, RondoException failure) {
            synchronized (ClientSessions.this) {
                if (failure.is(ErrorCode.OUTCOME_UNKNOWN) && current == session) {
                    current = null;
                }
                if (!failure.is(ErrorCode.NO_SESSION) || sent.ticket() != RequestStamp.NO_TICKET) {
                    return false;
                }
                if (session.ticket == RequestStamp.NO_TICKET) { // a later ticket could revive the session
                    session.ticket = Long.parseUnsignedLong(failure.getMessage());
                }
                return session.awaited.contains(number);
            }
        }

        /** Lets the leader forget the outcome, and refuse copies that are still on their way. */
        @Override
        public void close() {
            synchronized (ClientSessions.this) {
                session.awaited.remove(number);
            }
        }
    }
}
