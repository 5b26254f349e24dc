package io.rondo.jobmaster.server.logs;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogEnd;
import java.nio.ByteBuffer;

/**
 * Says whose a piece is, and where it lies in the text file. Entries have one size, so that a number finds one.
 *
 * @param sender with {@code sequence}, the batch that brought the piece
 */
record IndexEntry(AttemptId attempt, LogEnd end, long position, int length, long sender, long sequence) {
    static final int BYTES = 4 * Integer.BYTES + 1 + 3 * Long.BYTES;

    static IndexEntry decode(String job, ByteBuffer in) {
        return new IndexEntry(
                new AttemptId(job, in.getInt(), in.getInt(), in.getInt()),
                LogEnd.values()[in.get()],
                in.getLong(),
                in.getInt(),
                in.getLong(),
                in.getLong());
    }

    byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putInt(attempt.stage())
                .putInt(attempt.task())
                .putInt(attempt.attempt())
                .put((byte) end.ordinal())
                .putLong(position)
                .putInt(length)
                .putLong(sender)
                .putLong(sequence)
                .array();
    }
}
