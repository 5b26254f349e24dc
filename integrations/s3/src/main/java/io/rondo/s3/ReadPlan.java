package io.rondo.s3;

import io.rondo.api.io.ByteRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Cuts ranges that are read side by side into pieces, and knows which piece is needed next and which no longer. */
final class ReadPlan {
    /** A shorter gap costs less than a request. */
    static final int MAX_GAP = 256 << 10;

    private static final int SMALLEST_PIECE = 64 << 10;

    private final NavigableMap<Long, Piece> pieces = new TreeMap<>();
    private final NavigableMap<Long, ByteRange> ranges = new TreeMap<>();

    /** The pieces that have not been asked for, the most urgent first. */
    private final Deque<Piece> ahead = new ArrayDeque<>();

    /** A piece of each range and its successor fit in {@code memory} together. */
    static ReadPlan of(List<ByteRange> ranges, int largestPiece, long memory) {
        ReadPlan plan = new ReadPlan();
        long size = Math.max(SMALLEST_PIECE, Math.min(largestPiece, memory / (2L * ranges.size())));
        for (ByteRange run : merged(ranges)) {
            for (long start = run.start(); start < run.end(); start += size) {
                plan.pieces.put(start, new Piece(start, Math.min(run.end(), start + size)));
            }
        }
        ranges.forEach(plan::claim);
        plan.pieces.values().removeIf(piece -> piece.unread == 0);
        plan.pieces.values().stream()
                .sorted(Comparator.comparingDouble(piece -> piece.due))
                .forEach(plan.ahead::add);
        return plan;
    }

    /** For a reader that may stop soon or step back: pieces begin small, and each stays until a later one is read. */
    static ReadPlan growing(ByteRange range, int firstPiece, int largestPiece) {
        ReadPlan plan = new ReadPlan();
        plan.ranges.put(range.start(), range);
        long size = firstPiece;
        for (long start = range.start(); start < range.end(); size = Math.min(largestPiece, 2 * size)) {
            Piece piece = new Piece(start, Math.min(range.end(), start + size));
            piece.unread = Long.MAX_VALUE;
            plan.pieces.put(start, piece);
            plan.ahead.add(piece);
            start = piece.end;
        }
        return plan;
    }

    private static List<ByteRange> merged(List<ByteRange> ranges) {
        List<ByteRange> runs = new ArrayList<>();
        for (ByteRange range : ranges.stream()
                .sorted(Comparator.comparingLong(ByteRange::start))
                .toList()) {
            int last = runs.size() - 1;
            if (last >= 0 && range.start() - runs.get(last).end() < MAX_GAP) {
                runs.set(
                        last,
                        new ByteRange(
                                runs.get(last).start(), Math.max(runs.get(last).end(), range.end())));
            } else {
                runs.add(range);
            }
        }
        return runs;
    }

    private void claim(ByteRange range) {
        ranges.put(range.start(), range);
        for (Piece piece :
                pieces.subMap(pieces.floorKey(range.start()), range.end()).values()) {
            long from = Math.max(piece.start, range.start());
            piece.unread += Math.min(piece.end, range.end()) - from;
            piece.due = Math.min(piece.due, (double) (from - range.start()) / (double) (range.end() - range.start()));
        }
    }

    /** Null if no remaining piece has that byte. */
    Piece at(long position) {
        Map.Entry<Long, Piece> before = pieces.floorEntry(position);
        return before != null && position < before.getValue().end ? before.getValue() : null;
    }

    boolean has(Piece piece) {
        return piece.equals(pieces.get(piece.start));
    }

    /** The piece to fetch next, or null. */
    Piece next() {
        while (!ahead.isEmpty() && !pieces.containsKey(ahead.peek().start)) {
            ahead.remove();
        }
        return ahead.peek();
    }

    void passNext() {
        ahead.remove();
    }

    /** Notes a read within a piece. Returns the pieces that are no longer needed, and forgets them. */
    List<Piece> read(Piece piece, long position, int count) {
        List<Piece> done = new ArrayList<>();
        Long rangeStart = ranges.floorKey(position);
        if (rangeStart != null && rangeStart < piece.start) { // a reader may skip the rest of a piece
            done.addAll(pieces.subMap(rangeStart, piece.start).values());
        }
        piece.unread -= count;
        if (piece.unread <= 0) {
            done.add(piece);
        }
        done.forEach(each -> pieces.remove(each.start));
        return done;
    }

    Iterable<Piece> remaining() {
        return pieces.values();
    }
}
