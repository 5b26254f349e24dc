package io.rondo.tests.simulation;

import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Wire;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Decodes journal entries: the feature level, then the records, each after its length (int32). */
final class JournalEntries {
    /** Set in the length of a session's record, which is skipped here. */
    private static final int OF_SESSIONS = 1 << 30;

    private JournalEntries() {}

    static <R> List<R> decode(Class<R> type, byte[] entry) {
        Wire<R> wire = Wire.of(type);
        List<R> records = new ArrayList<>();
        for (ByteBuffer rest = ByteBuffer.wrap(entry); rest.hasRemaining(); ) {
            int length = rest.getInt();
            if (FeatureLevels.isMark(length)) {
                continue;
            }
            if (length < OF_SESSIONS) {
                records.add(wire.decode(entry, rest.position(), length));
            }
            rest.position(rest.position() + (length & ~OF_SESSIONS));
        }
        return records;
    }
}
