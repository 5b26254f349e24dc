package io.rondo.base.leader;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Wire;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The format of a journal entry: the feature level as {@link FeatureLevels#mark} encodes it, then records, each after
 * its length (int32). The records of one decision share an entry if they fit into it; otherwise they fill consecutive
 * entries. Entries of versions without feature levels begin with the first record. A {@link SessionRecord} has
 * {@link #OF_SESSIONS} set in its length; all others are the core's.
 *
 * <p>One lost worker can invalidate more map outputs than an entry holds. Every record is valid on its own, so a crash
 * between entries leaves a consistent state. A commit's decision is never split.
 */
final class BatchFormat<R> {
    /** The maximum size of an entry in bytes. */
    static final int MAX = 48 << 10;

    private static final int LENGTH = 4;
    private static final int OF_SESSIONS = 1 << 30;
    private static final Wire<SessionRecord> SESSIONS = Wire.of(SessionRecord.class);
    /** The bytes of an entry after its level. */
    private static final int ROOM = MAX - Integer.BYTES;

    private final Wire<R> records;
    private final int level;

    /** @param level the cluster's feature level; records of a higher level are refused */
    BatchFormat(Wire<R> records, int level) {
        this.records = records;
        this.level = level;
    }

    /**
     * Encodes the records of one decision. Refuses a record that does not fit into an entry; if {@code whole} is set,
     * also a decision that does not.
     */
    byte[] encode(List<R> decided, boolean whole) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (R record : decided) {
            requireLevel(record);
            bytes.writeBytes(framed(0, records.encode(record)));
        }
        if (whole) {
            require(bytes.size());
        }
        return bytes.toByteArray();
    }

    /**
     * Adds the outcome of a request to the records of its decision. If they do not share an entry, a crash may leave
     * the records without the outcome. Then a provisional outcome before them keeps the request from running again.
     */
    static byte[] withOutcome(byte[] decision, SessionRecord outcome, boolean whole) {
        byte[] last = framed(OF_SESSIONS, SESSIONS.encode(outcome));
        int size = decision.length + last.length;
        if (whole) {
            require(size);
        }
        byte[] first = size <= ROOM ? new byte[0] : framed(OF_SESSIONS, SESSIONS.encode(outcome.provisional()));
        return ByteBuffer.allocate(first.length + size)
                .put(first)
                .put(decision)
                .put(last)
                .array();
    }

    private static byte[] framed(int flags, byte[] record) {
        require(LENGTH + record.length);
        return ByteBuffer.allocate(LENGTH + record.length)
                .putInt(flags | record.length)
                .put(record)
                .array();
    }

    /** Refuses a record that a leader of the previous version could not read. */
    private void requireLevel(R record) {
        int since = records.level(record);
        if (since > level) {
            throw RondoException.user(
                    "not-finalised",
                    "This needs the feature level " + since + ", and the cluster has " + level
                            + ". When all daemons have the new version, bin/ring upgrade finalise raises it.");
        }
    }

    private static void require(int size) {
        if (size > ROOM) {
            throw new RondoException(
                    ErrorKind.INTERNAL,
                    "decision-too-large",
                    "A decision takes " + size + " bytes in one piece; the journal's entries hold " + ROOM + ".");
        }
    }

    /** Packs decisions into entries, in order. */
    List<byte[]> entries(List<byte[]> decisions) {
        return packed(decisions).stream().map(this::withLevel).toList();
    }

    private byte[] withLevel(byte[] entry) {
        return ByteBuffer.allocate(Integer.BYTES + entry.length)
                .putInt(FeatureLevels.mark(level))
                .put(entry)
                .array();
    }

    private static List<byte[]> packed(List<byte[]> decisions) {
        List<byte[]> entries = new ArrayList<>();
        ByteArrayOutputStream entry = new ByteArrayOutputStream();
        for (byte[] decision : decisions) {
            if (entry.size() > 0 && entry.size() + decision.length > ROOM) {
                entries.add(entry.toByteArray());
                entry.reset();
            }
            int rest = cut(decision, entries);
            entry.write(decision, rest, decision.length - rest);
        }
        entries.add(entry.toByteArray());
        return entries;
    }

    /**
     * Moves the beginning of a decision into entries of its own until the rest fits into one entry. Returns the
     * offset of the rest.
     */
    private static int cut(byte[] decision, List<byte[]> entries) {
        int from = 0;
        for (int at = 0; decision.length - from > ROOM; ) {
            int end = at + LENGTH + (ByteBuffer.wrap(decision).getInt(at) & ~OF_SESSIONS);
            if (end - from > ROOM) {
                entries.add(Arrays.copyOfRange(decision, from, at));
                from = at;
            }
            at = end;
        }
        return from;
    }

    /**
     * Returns the core's records, and gives those of sessions to {@code sessions}. Throws USER {@code wrong-version}
     * for an entry of a later version.
     */
    List<R> decode(byte[] entry, Consumer<SessionRecord> sessions) {
        List<R> decoded = new ArrayList<>();
        for (int at = afterLevel(entry); at < entry.length; ) {
            int header =
                    entry.length - at < LENGTH ? -1 : ByteBuffer.wrap(entry).getInt(at);
            int length = header & ~OF_SESSIONS;
            if (length < 0 || length > entry.length - at - LENGTH) {
                throw new RondoException(
                        ErrorKind.INTERNAL,
                        "journal-damaged",
                        "A journal's entry of " + entry.length + " bytes has no whole record at " + at + ".");
            }
            if (header == length) {
                decoded.add(records.decode(entry, at + LENGTH, length));
            } else {
                sessions.accept(SESSIONS.decode(entry, at + LENGTH, length));
            }
            at += LENGTH + length;
        }
        return decoded;
    }

    private static int afterLevel(byte[] entry) {
        int first = entry.length < Integer.BYTES ? 0 : ByteBuffer.wrap(entry).getInt();
        if (!FeatureLevels.isMark(first)) {
            return 0;
        }
        FeatureLevels.SUPPORTED.requireMarked("An entry of the journal", first);
        return Integer.BYTES;
    }
}
