package io.rondo.plan.compress;

import io.rondo.plan.cores.Fork;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Decompresses on a lent core while the task's thread parses the bytes before. It makes the same calls of its source with
 * and without such a core, and gives their results, positions and failure in their order. For one thread.
 */
final class ReadAhead implements BlockSource {
    private static final int PIECE_BYTES = 64 << 10;
    private static final int PIECES_AHEAD = 16;

    /** Whoever reads less may only be looking at the head of a file. */
    private static final long BYTES_BEFORE = 4 << 20;

    private final BlockSource source;
    private final long endOfSlice;
    private final Deque<Piece> ready = new ArrayDeque<>();
    private final Queue<byte[]> spare = new ConcurrentLinkedQueue<>();

    /** While this is not null, the source and {@link #inBlock} belong to it. */
    private Fork<List<Piece>> ahead;

    private boolean inBlock;
    private Piece piece;
    private int taken;
    private long delivered;

    /** Whether a piece has failed, or has left the slice. From there on, only the end of a line is wanted. */
    private volatile boolean stopped;

    /** Some bytes of a block; or the start of the next block, if it has no bytes; or a failure. */
    @SuppressWarnings("ArrayRecordComponent") // pieces are never compared
    private record Piece(byte[] bytes, int length, long blockStart, long position, Exception failure) {}

    ReadAhead(BlockSource source, long endOfSlice) {
        this.source = source;
        this.endOfSlice = endOfSlice;
        this.piece = new Piece(null, 0, 0, source.position(), null);
    }

    @Override
    public long nextBlock() throws IOException {
        do {
            advance();
        } while (piece.bytes() != null);
        return piece.blockStart();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (taken == piece.length()) {
            if (peek().bytes() == null) {
                return -1;
            }
            advance();
        }
        int count = Math.min(length, piece.length() - taken);
        System.arraycopy(piece.bytes(), taken, target, offset, count);
        taken += count;
        delivered += count;
        return count;
    }

    private void advance() throws IOException {
        peek();
        if (piece.bytes() != null) {
            spare.add(piece.bytes());
        }
        piece = ready.remove();
        taken = 0;
    }

    private Piece peek() throws IOException {
        if (ready.isEmpty()) {
            Fork<List<Piece>> begun = ahead;
            ahead = null;
            ready.addAll(begun == null ? decompress(1) : begun.join());
            if (!stopped && delivered >= BYTES_BEFORE && IdleCores.current().count() > 0) {
                ahead = IdleCores.current().fork(() -> decompress(PIECES_AHEAD));
            }
        }
        if (ready.element().failure() != null) {
            throw Fork.rethrow(ready.element().failure());
        }
        return ready.element();
    }

    private List<Piece> decompress(int count) {
        List<Piece> pieces = new ArrayList<>();
        try {
            do {
                pieces.add(decompressOne());
            } while (pieces.size() < count && !stopped);
        } catch (IOException | RuntimeException e) {
            stopped = true;
            pieces.add(new Piece(null, 0, 0, 0, e));
        }
        return pieces;
    }

    private Piece decompressOne() throws IOException {
        if (inBlock) {
            byte[] bytes = Objects.requireNonNullElseGet(spare.poll(), () -> new byte[PIECE_BYTES]);
            int length = source.read(bytes, 0, bytes.length);
            if (length > 0) {
                return new Piece(bytes, length, 0, source.position(), null);
            }
            spare.add(bytes);
        }
        long start = source.nextBlock();
        inBlock = start >= 0;
        if (start < 0 || start >= endOfSlice) {
            stopped = true;
        }
        return new Piece(null, 0, start, source.position(), null);
    }

    @Override
    public long position() {
        return piece.position();
    }

    @Override
    public void close() throws IOException {
        if (ahead != null) {
            ahead.cancel();
        }
        source.close();
    }
}
