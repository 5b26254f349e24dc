package io.rondo.base.leader;

import io.rondo.base.wire.Since;
import java.util.UUID;

/**
 * The outcome of a request in a client's session. It is journaled with the records of the request, if it has any.
 * Components are appended, never reordered.
 *
 * @param high with {@code low}, the session's id
 * @param serial numbers the sessions in the order in which they began
 * @param time in milliseconds; see {@link SessionTable}
 * @param expired how many of the sessions that have been idle for longest end with this record
 */
@Since(SessionTable.LEVEL)
record SessionRecord(
        long high, long low, long serial, long number, long lowestAwaited, long time, KeptReply reply, int expired) {
    UUID session() {
        return new UUID(high, low);
    }

    /** Stands for this record while only a part of the request's records may be durable. */
    SessionRecord provisional() {
        return new SessionRecord(high, low, serial, number, lowestAwaited, time, KeptReply.unknown(), 0);
    }
}
