package io.rondo.worker.shuffle;

import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.RefilledStream;
import io.rondo.jobmaster.client.protocol.AttemptId;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker's answer to a {@link ShuffleRequest.ReadPartition}. It reads from disk only as fast as the reducer takes the bytes.
 *
 * <pre>
 * answer := entry* END answered:int32
 * entry  := BYTES index:int32 length:int64 segment
 *         | IN_PLACE index:int32 file:utf offset:int64 length:int64 records:int64 digest:int32
 *         | FAILED index:int32 certain:byte reason:utf
 * </pre>
 *
 * An index counts the maps of the request, and grows from entry to entry. The answer covers the first {@code answered} maps,
 * and those of them without an entry have an empty segment. The reducer asks again for the others. For one thread.
 */
final class PartitionStream extends RefilledStream {
    static final byte END = 0;
    static final byte BYTES = 1;
    static final byte IN_PLACE = 2;
    static final byte FAILED = 3;

    /** Copying a smaller segment costs less than opening its file. */
    static final int MIN_IN_PLACE = 64 << 10;

    private static final int PIECE = 64 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(PartitionStream.class);

    /** The worker's side of one answer. */
    interface Outputs {
        Optional<MapOutput> find(AttemptId map);

        /** Fills the buffer. */
        void read(AttemptId map, Path file, long position, ByteBuffer target) throws IOException;

        boolean turnIsOver();

        /** Is called once, when the answer is closed. */
        void release();
    }

    private final ShuffleRequest.ReadPartition request;
    private final List<AttemptId> maps;
    private final Outputs outputs;
    private final ByteArrayOutputStream entry = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(entry);
    private int answered;
    private boolean ended;
    private boolean closed;
    private boolean logged;

    // The segment that is being sent: the piece that was read and waits, and the range that is still in the file.
    private byte[] piece = {};
    private int waiting;
    private Path file;
    private long position;
    private long left;

    PartitionStream(ShuffleRequest.ReadPartition request, List<AttemptId> maps, Outputs outputs) {
        this.request = request;
        this.maps = maps;
        this.outputs = outputs;
    }

    @Override
    protected boolean refill() throws IOException {
        if (waiting == 0 && left > 0) {
            readLaterPiece();
        }
        if (waiting > 0) {
            refilled(piece, 0, waiting);
            waiting = 0;
            return true;
        }
        if (ended) {
            return false;
        }
        entry.reset();
        boolean turnIsOver = answered > 0 && outputs.turnIsOver();
        while (!turnIsOver && entry.size() == 0 && answered < maps.size()) {
            answer(answered++);
        }
        if (entry.size() == 0) {
            begin(END, answered);
            ended = true;
        }
        refilled(entry.toByteArray(), 0, entry.size());
        return true;
    }

    private void answer(int index) throws IOException {
        MapOutput output = outputs.find(maps.get(index)).orElse(null);
        if (output == null
                || request.partition() < 0
                || request.partition() >= output.segments().size()) {
            fail(index, false, "This worker does not hold the output of " + maps.get(index) + ".");
            return;
        }
        MapOutput.Segment segment = output.segments().get(request.partition());
        if (request.inPlace() && segment.length() >= MIN_IN_PLACE) {
            begin(IN_PLACE, index);
            out.writeUTF(output.file().toAbsolutePath().toString());
            out.writeLong(segment.offset());
            out.writeLong(segment.length());
            out.writeLong(segment.records());
            out.writeInt(segment.digest());
        } else if (!segment.isEmpty()) {
            file = output.file();
            position = segment.offset();
            left = segment.length();
            try {
                readPiece();
            } catch (IOException e) {
                waiting = 0;
                left = 0;
                fail(index, e instanceof NoSuchFileException || e instanceof EOFException, e.toString());
                return;
            }
            begin(BYTES, index);
            out.writeLong(segment.length());
        }
    }

    private void readPiece() throws IOException {
        waiting = (int) Math.min(PIECE, left);
        piece = piece.length < waiting ? new byte[Math.min(PIECE, 2 * waiting)] : piece;
        position += waiting;
        left -= waiting;
        outputs.read(maps.get(answered - 1), file, position - waiting, ByteBuffer.wrap(piece, 0, waiting));
    }

    /** Zeros stand for bytes that cannot be read. The reducer then finds this segment damaged, and still gets the others. */
    private void readLaterPiece() throws IOException {
        try {
            readPiece();
        } catch (ClosedChannelException | FileSystemException e) {
            throw e; // an interrupt or a failure to open the file is no damage, and the reducer asks again
        } catch (IOException e) {
            if (!logged) {
                logged = true;
                LOG.warn("The map output {} cannot be read: {}", file, e.toString());
            }
            Arrays.fill(piece, (byte) 0);
        }
    }

    private void fail(int index, boolean certain, String reason) throws IOException {
        begin(FAILED, index);
        out.writeBoolean(certain);
        out.writeUTF(reason);
    }

    private void begin(byte kind, int index) throws IOException {
        out.writeByte(kind);
        out.writeInt(index);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            outputs.release();
        }
    }
}
