package io.rondo.base.leader;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.wire.Wire;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The clients' sessions, after Ongaro, "Consensus: Bridging Theory and Practice" (2014), section 6.3. A session has
 * the outcome of each request from the lowest number that its client still waits for. Lower numbers are never executed.
 * Only records change the table, live and in recovery. Used by the loop's thread, except for {@link #ticket}.
 *
 * <p>A session begins with its first outcome, so opening one writes nothing. Tickets tell a new session from an expired
 * one. A ticket is the serial of the latest session when a client asks for it, and the client's session gets a higher
 * serial. So if no session with a serial above the ticket has expired, an unknown session is new.
 *
 * <p>Time is the sum of what the leaders' monotonic clocks have measured, as far as it is journaled. Neither a clock
 * that is set nor an outage makes sessions expire. Safety does not depend on it.
 */
final class SessionTable {
    /** The first feature level with sessions. */
    static final int LEVEL = 3;

    /** What a session and an outcome without its content take in memory. */
    private static final int OBJECT_BYTES = 200;

    /** One session may fill this fraction of the table, so that it does not displace all others. */
    private static final int SHARES = 4;

    /** A ticket is ahead of the serials if the journal was replaced. The limit keeps serials from overflowing. */
    private static final long MAX_TICKET_LEAD = 1L << 32;

    /** This many of the largest outcomes fit into a page. */
    private static final int PAGE_OUTCOMES = 150;

    private static final Wire<SessionPage> PAGE = Wire.of(SessionPage.class);

    private final LoopLimits limits;

    /** The one that has been idle for longest comes first. */
    private final Map<UUID, Session> sessions = new LinkedHashMap<>();

    private volatile long lastSerial;
    private long highestExpired;
    private long time;
    private long bytes;

    /** A part of a snapshot. Components are appended, never reordered. */
    record SessionPage(long highestExpired, List<SessionRecord> outcomes) {}

    private static final class Session {
        final long serial;
        final TreeMap<Long, SessionRecord> outcomes = new TreeMap<>();
        long lowestAwaited;
        long used;
        long bytes = OBJECT_BYTES;

        Session(long serial) {
            this.serial = serial;
        }

        long bytesBelow(long number) {
            long sum = 0;
            for (SessionRecord outcome : outcomes.headMap(number).values()) {
                sum += bytesOf(outcome.reply());
            }
            return sum;
        }
    }

    SessionTable(LoopLimits limits) {
        this.limits = limits;
    }

    private static int bytesOf(KeptReply reply) {
        return OBJECT_BYTES + reply.bytes();
    }

    long ticket() {
        return lastSerial;
    }

    /** The latest time in the journal. */
    long time() {
        return time;
    }

    /** Returns the outcome of an earlier copy, or empty if the request is to be executed. Throws if neither holds. */
    Optional<KeptReply> earlier(RequestStamp stamp) {
        Session session = sessions.get(stamp.session());
        boolean forgotten = session == null
                ? stamp.ticket() < highestExpired || stamp.ticket() > lastSerial + MAX_TICKET_LEAD
                : stamp.number() < session.lowestAwaited;
        if (forgotten) {
            throw RondoException.retryable(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "The client's session has expired, so it is not known whether this request has taken effect."
                            + " Look before you repeat it.");
        }
        if (session == null) {
            return Optional.empty();
        }
        SessionRecord outcome = session.outcomes.get(stamp.number());
        if (outcome == null && isFull(session, stamp)) {
            throw RondoException.retryable("busy", "The client's oldest request must be answered before this one.");
        }
        return Optional.ofNullable(outcome).map(SessionRecord::reply);
    }

    /** The oldest request is always admitted, as it keeps the outcomes of all later ones from being released. */
    private boolean isFull(Session session, RequestStamp stamp) {
        return stamp.number() > stamp.lowestAwaited()
                && session.bytes - session.bytesBelow(stamp.lowestAwaited()) > limits.sessionBytes() / SHARES;
    }

    /** Returns the record of a request's outcome. It also ends the sessions that are too old, or too many. */
    SessionRecord record(RequestStamp stamp, KeptReply reply, long now) {
        Session own = sessions.get(stamp.session());
        long needed = bytes + OBJECT_BYTES + bytesOf(reply);
        int expired = 0;
        for (Session other : sessions.values()) {
            if (other != own) {
                if (needed <= limits.sessionBytes()
                        && now - other.used <= limits.sessionIdle().toMillis()) {
                    break;
                }
                needed -= other.bytes;
                expired++;
            }
        }
        return new SessionRecord(
                stamp.session().getMostSignificantBits(),
                stamp.session().getLeastSignificantBits(),
                own != null ? own.serial : Math.max(lastSerial, stamp.ticket()) + 1,
                stamp.number(),
                stamp.lowestAwaited(),
                now,
                reply,
                expired);
    }

    void apply(SessionRecord record) {
        add(record);
        Iterator<Session> idle = sessions.values().iterator();
        for (int i = 0; i < record.expired() && idle.hasNext(); i++) {
            Session expired = idle.next();
            idle.remove();
            bytes -= expired.bytes;
            highestExpired = Math.max(highestExpired, expired.serial);
        }
    }

    private void add(SessionRecord record) {
        UUID id = record.session();
        Session session = sessions.remove(id);
        if (session == null) {
            session = new Session(record.serial());
            lastSerial = Math.max(lastSerial, record.serial());
        } else {
            bytes -= session.bytes;
        }
        sessions.put(id, session);
        SessionRecord provisional = session.outcomes.put(record.number(), record);
        session.bytes += bytesOf(record.reply()) - (provisional == null ? 0 : bytesOf(provisional.reply()));
        session.lowestAwaited = Math.max(session.lowestAwaited, record.lowestAwaited());
        session.bytes -= session.bytesBelow(session.lowestAwaited);
        session.outcomes.headMap(session.lowestAwaited).clear();
        session.used = Math.max(session.used, record.time());
        bytes += session.bytes;
        time = Math.max(time, record.time());
    }

    /** A session follows from its outcomes: it always has the latest one, and that with the highest lowestAwaited. */
    SnapshotPages capture() {
        List<SessionRecord> outcomes = new ArrayList<>();
        sessions.values().forEach(session -> outcomes.addAll(session.outcomes.values()));
        long expired = highestExpired;
        return pages -> {
            for (int from = 0; from < outcomes.size(); from += PAGE_OUTCOMES) {
                int to = Math.min(outcomes.size(), from + PAGE_OUTCOMES);
                pages.accept(PAGE.encode(new SessionPage(expired, outcomes.subList(from, to))));
            }
        };
    }

    /** Adds the next page of a snapshot. */
    void restore(byte[] page) {
        SessionPage content = PAGE.decode(page);
        highestExpired = content.highestExpired();
        lastSerial = Math.max(lastSerial, highestExpired);
        content.outcomes().forEach(this::add);
    }
}
