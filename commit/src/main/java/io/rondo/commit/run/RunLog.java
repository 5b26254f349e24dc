package io.rondo.commit.run;

import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The entries of a run's place, in the order in which they appear:
 *
 * <pre>
 * record      the {@link RunRecord}, before anything is reserved
 * decision    the {@link Decision}: COMMIT by the run, or ABORT by whoever finds it dead; the point of no return
 * published   all outputs are published, and cleaning may have begun
 * cleaned     by a recovery, which leaves the success to be reported by the run's own job
 * reported    the success is made known, and the log stays only for cleaning: the same job is now a new one
 * recovery-N  at any time: somebody has begun the N-th recovery
 * </pre>
 *
 * The record goes first when all is cleaned. So a decision counts only if the record is still there after it was written:
 * a run that was taken for dead and undone may find the name free again, but not its record.
 *
 * <p>Record and decision consist of "RRUN", a byte with the version, a {@link Wire} message, and a CRC32C of all that.
 */
final class RunLog {
    private static final String RECORD = "record";
    private static final String DECISION = "decision";
    private static final String PUBLISHED = "published";
    private static final String CLEANED = "cleaned";
    private static final String REPORTED = "reported";
    private static final String RECOVERY = "recovery-";

    /** It becomes part of the paths that a recovery deletes. */
    private static final Pattern SUBMISSION = Pattern.compile("[0-9a-f-]{36}");

    private static final int MAGIC = 0x5252554e;
    /** Raised when a message gets a component that a reader must not skip. */
    private static final byte VERSION = 1;

    /** That of a record with an output that is one file, which an earlier release would publish as a directory. */
    private static final byte VERSION_OF_SINGLE_FILES = 2;

    /** That of a record with a run id, whose claims an earlier release would not settle. */
    private static final byte VERSION_OF_IDS = 3;

    private static final int HEADER_BYTES = Integer.BYTES + 1;

    private final RunPlace place;

    RunLog(RunPlace place) {
        this.place = place;
    }

    void begin(RunRecord record) throws IOException {
        byte version = record.outputs().stream().anyMatch(OutputTarget::singleFile) ? VERSION_OF_SINGLE_FILES : VERSION;
        place.writeOnce(
                RECORD,
                framed(
                        record.runId().isEmpty() ? version : VERSION_OF_IDS,
                        Wire.of(RunRecord.class).encode(record)));
    }

    /** Empty if the run has reserved nothing yet, or has cleaned everything. */
    Optional<RunRecord> record() throws IOException {
        Optional<RunRecord> record =
                message(RECORD).map(bytes -> Wire.of(RunRecord.class).decode(bytes));
        if (record.isPresent() && !SUBMISSION.matcher(record.get().submission()).matches()) {
            throw new IOException("its record is damaged");
        }
        return record;
    }

    /** Also empty if the run has just ended, or is another user's. */
    Optional<RunRecord> recordIfReadable() {
        try {
            return record();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the decision that stands, which is the first one; empty if somebody has ended the run already. Evidence:
     * that of {@link RunPlace#writeOnce}, or else the decision read back with its checksum; and the record after it.
     */
    Optional<Decision> decide(Decision proposal) throws IOException {
        Wire<Decision> wire = Wire.of(Decision.class);
        Optional<Decision> decision = place.writeOnce(DECISION, framed(VERSION, wire.encode(proposal)))
                ? Optional.of(proposal)
                : message(DECISION).map(wire::decode);
        return isRemoved() ? Optional.empty() : decision;
    }

    boolean hasCommitted() throws IOException {
        return message(DECISION)
                .map(Wire.of(Decision.class)::decode)
                .filter(Decision::commit)
                .isPresent();
    }

    boolean isPublished() throws IOException {
        return place.has(PUBLISHED);
    }

    void markPublished(RunRecord run) throws IOException {
        if (!run.writesOneDirectory() || place instanceof BucketPlace) {
            place.mark(PUBLISHED);
        }
    }

    boolean isCleaned() throws IOException {
        return place.has(CLEANED);
    }

    void markCleaned() throws IOException {
        place.mark(CLEANED);
    }

    boolean isReported() throws IOException {
        return place.has(REPORTED);
    }

    void markReported() throws IOException {
        place.mark(REPORTED);
    }

    /** Returns a number above those of all earlier recoveries, from 1. */
    int beginRecovery() throws IOException {
        int number = 1;
        while (!place.mark(RECOVERY + number)) {
            number++;
        }
        return number;
    }

    /** Whether somebody has taken the run for dead. */
    boolean isTakenOver() throws IOException {
        return isTakenOverFrom(0);
    }

    /** @param recovery its number, or 0 for the run itself */
    boolean isTakenOverFrom(int recovery) throws IOException {
        return place.has(RECOVERY + (recovery + 1)) || isRemoved();
    }

    boolean isRemoved() throws IOException {
        return !place.has(RECORD);
    }

    void remove() throws IOException {
        place.remove(RECORD);
    }

    private static byte[] framed(byte version, byte[] message) {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + message.length + Integer.BYTES);
        bytes.putInt(MAGIC).put(version).put(message);
        return bytes.putInt(checksum(bytes.array(), bytes.position())).array();
    }

    private Optional<byte[]> message(String name) throws IOException {
        Optional<byte[]> entry = place.read(name);
        if (entry.isEmpty()) {
            return entry;
        }
        ByteBuffer bytes = ByteBuffer.wrap(entry.get());
        int end = bytes.limit() - Integer.BYTES;
        if (end < HEADER_BYTES || bytes.getInt() != MAGIC || bytes.getInt(end) != checksum(bytes.array(), end)) {
            throw new IOException("its " + name + " is damaged");
        }
        byte version = bytes.get();
        if (version < VERSION || version > VERSION_OF_IDS) {
            throw new IOException("its " + name + " was written by a later release of Rondo, which must recover it");
        }
        return Optional.of(Arrays.copyOfRange(bytes.array(), HEADER_BYTES, end));
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
