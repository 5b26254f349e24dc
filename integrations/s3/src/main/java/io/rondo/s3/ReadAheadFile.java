package io.rondo.s3;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads a remote file ahead of its reader, within bounded memory. It follows the reader's hints. Without any, it
 * takes a second read that continues the first to mean the rest of the slice.
 */
final class ReadAheadFile implements InputFile {
    /** Less if the heap is small for a task on each processor. */
    private static final long USUAL_MEMORY = Math.max(
            4 << 20,
            Math.min(
                    32 << 20,
                    Runtime.getRuntime().maxMemory()
                            / (8L * Runtime.getRuntime().availableProcessors())));

    private static final int REQUESTS_AT_ONCE = 16;
    private static final int LARGEST_PIECES_HELD = 8;

    /** What is fetched for a read that no plan foresaw, and how many such pieces are kept. */
    private static final int UNPLANNED_BYTES = 256 << 10;

    private static final int UNPLANNED_KEPT = 4;

    /** Without hints, at most this many times what has been read is held, since the reader may only want a sample. */
    private static final int LEAD = 8;

    private final Piece.Source source;
    private final long length;
    private final ByteRange slice;
    private final long memory;
    private final int largestPiece;

    /** In the order in which they will be read. */
    private final Deque<ReadPlan> plans = new ArrayDeque<>();

    private final Deque<Piece> unplanned = new ArrayDeque<>();

    /** The pieces that take memory, the least recently used first. */
    private final Set<Piece> held = new LinkedHashSet<>();

    private long heldBytes;
    private boolean hinted;
    private boolean closed;
    private long bytesRead;

    ReadAheadFile(Piece.Source source, long length, ByteRange slice) {
        this(source, length, slice, USUAL_MEMORY);
    }

    ReadAheadFile(Piece.Source source, long length, ByteRange slice, long memory) {
        this.source = source;
        this.length = length;
        this.slice = slice;
        this.memory = memory;
        this.largestPiece = (int) (memory / LARGEST_PIECES_HELD);
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void willRead(List<ByteRange> ranges) {
        List<ByteRange> within = new ArrayList<>();
        for (ByteRange range : ranges) {
            var cut = new ByteRange(Math.max(0, range.start()), Math.min(length, range.end()));
            if (cut.start() < cut.end()) {
                within.add(cut);
            }
        }
        if (!hinted) {
            dropPlansBefore(null);
            hinted = true;
        }
        if (!within.isEmpty()) {
            plans.add(ReadPlan.of(within, largestPiece, memory));
        }
    }

    @Override
    public int read(long position, byte[] target, int offset, int count) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        } else if (position < 0) {
            throw new IllegalArgumentException("a read at byte " + position);
        } else if (position >= length) {
            return -1;
        }
        Piece kept = unplannedAt(position);
        ReadPlan plan = kept == null ? planFor(position) : null;
        Piece piece = plan != null ? plan.at(position) : kept != null ? kept : newUnplanned(position, count);
        hold(piece);
        if (plan != null) {
            fetchAhead();
        }
        int copied = (int) Math.min(count, piece.end - position);
        bytesOf(piece).copy((int) (position - piece.start), target, offset, copied);
        bytesRead += copied;
        if (plan != null) {
            free(plan.read(piece, position, copied));
        }
        return copied;
    }

    private Blocks bytesOf(Piece piece) throws IOException {
        try {
            return piece.bytes();
        } catch (IOException | RuntimeException e) {
            free(piece); // another read asks again
            throw e;
        }
    }

    private Piece unplannedAt(long position) {
        for (Piece piece : unplanned) {
            if (piece.covers(position, position + 1) && held.contains(piece)) {
                return piece;
            }
        }
        return null;
    }

    /** Null if the read is not foreseen. Plans before the one that foresees it are over. */
    private ReadPlan planFor(long position) {
        for (ReadPlan plan : plans) {
            if (plan.at(position) != null) {
                dropPlansBefore(plan);
                return plan;
            }
        }
        boolean continues = unplanned.stream().anyMatch(piece -> piece.end == position);
        if (hinted || !continues || position >= slice.end()) {
            return null;
        }
        dropPlansBefore(null);
        bytesRead = UNPLANNED_BYTES;
        // The slice's last record ends a little after it.
        var rest = new ByteRange(position, Math.min(length, slice.end() + UNPLANNED_BYTES));
        plans.add(ReadPlan.growing(rest, Math.min(largestPiece, 2 * UNPLANNED_BYTES), largestPiece));
        return plans.peek();
    }

    /** @param plan null for all */
    @SuppressWarnings("ReferenceEquality")
    private void dropPlansBefore(ReadPlan plan) {
        while (!plans.isEmpty() && plans.peek() != plan) {
            free(plans.remove().remaining());
        }
    }

    /** Unplanned pieces grow with their distance from the slice's end, for a record that reaches far beyond it. */
    private Piece newUnplanned(long position, int count) {
        long beyond = hinted ? 0 : position - slice.end();
        long size = Math.min(largestPiece, Math.max(Math.max(UNPLANNED_BYTES, count), beyond));
        if (unplanned.size() == UNPLANNED_KEPT) {
            free(unplanned.remove());
        }
        Piece piece = new Piece(position, Math.min(length, position + size));
        unplanned.add(piece);
        return piece;
    }

    /** For a piece that is needed now, others make room. */
    private void hold(Piece piece) {
        if (!held.remove(piece)) {
            while (heldBytes + piece.length() > memory) {
                free(held.iterator().next());
            }
            heldBytes += piece.length();
            piece.fetch(source);
        }
        held.add(piece);
    }

    private void fetchAhead() {
        long room = hinted ? memory : Math.min(memory, LEAD * bytesRead);
        ReadPlan current = plans.peek();
        int requests = 0;
        int early = 0;
        for (Piece piece : held) {
            requests += piece.isOnItsWay() ? 1 : 0;
            early += current.has(piece) ? 0 : 1;
        }
        for (ReadPlan plan : plans) {
            for (Piece next = plan.next(); next != null; next = plan.next()) {
                if (!isCovered(next)) {
                    if (requests++ >= REQUESTS_AT_ONCE || heldBytes + next.length() > room) {
                        return;
                    }
                    // More would hide no more delay, and only fill the heap.
                    if (!current.has(next) && early++ >= REQUESTS_AT_ONCE) {
                        return;
                    }
                    hold(next);
                }
                plan.passNext();
            }
        }
    }

    /** A small file has come whole with its footer. */
    private boolean isCovered(Piece piece) {
        for (Piece other : held) {
            if (other.covers(piece.start, piece.end)) {
                return true;
            }
        }
        return false;
    }

    private void free(Iterable<Piece> pieces) {
        for (Piece piece : pieces) {
            free(piece);
        }
    }

    private void free(Piece piece) {
        if (held.remove(piece)) {
            heldBytes -= piece.length();
            piece.free();
        }
    }

    long heldBytes() {
        return heldBytes;
    }

    @Override
    public void close() {
        closed = true;
        plans.clear();
        free(List.copyOf(held));
    }
}
