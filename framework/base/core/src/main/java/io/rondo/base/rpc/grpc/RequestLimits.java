package io.rondo.base.rpc.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.Clock;
import java.lang.reflect.RecordComponent;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Bounds the memory that one person's requests and unread replies take in a server, and the time in which a whole
 * request must arrive. The connection that breaks a limit is closed; an honest client tries again. Thread-safe.
 */
final class RequestLimits extends ServerStreamTracer.Factory {
    static final long MAX_BYTES = 64 << 20;
    /** Lists of short elements take this many times their encoded size in memory. */
    private static final int LIST_GROWTH = 20;

    static final Duration ARRIVAL_TIME = Duration.ofSeconds(30);
    /** An estimate of a call's memory without its message. */
    private static final long CALL_BYTES = 2 << 10;

    private static final Context.Key<Request> CURRENT = Context.key("request");

    private final BiConsumer<SocketAddress, String> disconnect;
    private final Clock clock;
    private final Map<String, Long> bytesByPerson = new ConcurrentHashMap<>();
    private final Set<Request> arriving = ConcurrentHashMap.newKeySet();

    /** @param disconnect closes a connection for a reason */
    RequestLimits(BiConsumer<SocketAddress, String> disconnect, Clock clock) {
        this.disconnect = disconnect;
        this.clock = clock;
    }

    /** The request of the call that is being intercepted. */
    static Request current() {
        return CURRENT.get();
    }

    @Override
    public Request newServerStreamTracer(String method, Metadata headers) {
        return new Request();
    }

    /**
     * Counts a request's memory from before it is decoded until the result is run. Unlike its call, the caller cannot
     * cancel that. Throws RETRYABLE {@code too-many-requests}.
     */
    Runnable reserve(String person, Class<?> type, int encodedBytes) {
        boolean flat = type.isRecord()
                && Stream.of(type.getRecordComponents())
                        .map(RecordComponent::getType)
                        .allMatch(part -> part.isPrimitive() || part == String.class || part == byte[].class);
        long bytes = CALL_BYTES + (long) encodedBytes * (flat ? 1 : LIST_GROWTH);
        if (bytes + encodedBytes + CALL_BYTES > MAX_BYTES) {
            throw RondoException.user(
                    "message-too-large",
                    "A request of " + encodedBytes + " bytes is too large. Name fewer things in one.");
        }
        if (bytesByPerson.merge(person, bytes, Long::sum) > MAX_BYTES) {
            refund(person, bytes);
            throw RondoException.retryable(
                    "too-many-requests", "The requests of " + person + " are too many or too large for this daemon.");
        }
        return () -> refund(person, bytes);
    }

    private void refund(String person, long bytes) {
        bytesByPerson.computeIfPresent(person, (name, all) -> all == bytes ? null : all - bytes);
    }

    void disconnectOverdue() {
        for (Request request : arriving) {
            if (clock.nanos() - request.begun > ARRIVAL_TIME.toNanos()) {
                disconnect.accept(request.remote, "A request of " + request.person + " arrives too slowly.");
            }
        }
    }

    /** One call, until its reply has been sent. */
    final class Request extends ServerStreamTracer {
        private final long begun = clock.nanos();
        /** Null for daemons, which have no limit. */
        private String person;

        private SocketAddress remote;
        private long bytes;
        private boolean closed;

        /** Counts this request for a person from now on. */
        void charge(String name, SocketAddress from) {
            person = name;
            remote = from;
            arriving.add(this);
            count(CALL_BYTES);
        }

        @Override
        public Context filterContext(Context context) {
            return context.withValue(CURRENT, this);
        }

        @Override
        public void inboundWireSize(long more) {
            count(more);
        }

        @Override
        public void outboundWireSize(long more) {
            count(more);
        }

        private synchronized void count(long more) {
            if (person != null && !closed) {
                bytes += more;
                if (bytesByPerson.merge(person, more, Long::sum) > MAX_BYTES) {
                    disconnect.accept(remote, person + " has too many unanswered requests.");
                }
            }
        }

        @Override
        public void inboundMessageRead(int number, long wireSize, long uncompressedSize) {
            arriving.remove(this);
        }

        @Override
        public synchronized void streamClosed(Status status) {
            closed = true;
            if (person != null) {
                arriving.remove(this);
                refund(person, bytes);
            }
        }
    }
}
