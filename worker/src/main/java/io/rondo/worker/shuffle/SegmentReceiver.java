package io.rondo.worker.shuffle;

import io.rondo.engine.executed.segment.CorruptSegment;
import io.rondo.engine.executed.segment.RefilledStream;
import io.rondo.engine.executed.segment.SegmentCheck;
import io.rondo.engine.executed.segment.SegmentSource;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Takes segments from a worker's answer, and verifies each while it stores it. Thread-safe. */
record SegmentReceiver(FetchedSegments store, FetchMemory memory) {
    private static final int PIECE = 64 << 10;

    /** Takes exactly this many bytes from the answer, even if it then throws a {@link CorruptSegment}. */
    SegmentSource receive(InputStream answer, long length) throws IOException {
        FetchedSegments.Room room = store.allocate(length);
        Copy copy = new Copy(answer, room);
        try {
            SegmentCheck.check(copy);
            return room;
        } catch (IOException | RuntimeException e) {
            store.release(room);
            memory.release(room.spilled() ? 0 : length);
            if (e instanceof CorruptSegment) {
                answer.skipNBytes(length - copy.position);
            }
            throw e;
        }
    }

    /** The bytes of one segment, which are stored as they pass. */
    private static final class Copy extends RefilledStream {
        private final InputStream answer;
        private final FetchedSegments.Room room;
        private final byte[] piece;
        private long position;

        Copy(InputStream answer, FetchedSegments.Room room) {
            this.answer = answer;
            this.room = room;
            this.piece = new byte[(int) Math.min(PIECE, room.length())];
        }

        @Override
        protected boolean refill() throws IOException {
            int count = (int) Math.min(piece.length, room.length() - position);
            if (count == 0) {
                return false;
            }
            if (answer.readNBytes(piece, 0, count) < count) {
                throw new EOFException("the worker's answer ends too early");
            }
            room.put(position, piece, 0, count);
            position += count;
            refilled(piece, 0, count);
            return true;
        }
    }
}
