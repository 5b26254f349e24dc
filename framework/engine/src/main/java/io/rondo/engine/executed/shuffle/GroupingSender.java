package io.rondo.engine.executed.shuffle;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.plan.cores.Fork;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongConsumer;

/**
 * Sends records through a {@link GroupedBlock} as long as their keys repeat, and otherwise row by row. For one thread.
 *
 * <p>It encodes a piece of records, and adds that to the block while it is in the cache. All decisions are made between two
 * pieces, and follow from the records alone. Once the block has outgrown the cache, its search costs more than moving a piece,
 * so an idle core adds one piece while the next is encoded.
 */
public final class GroupingSender<K, V> implements Emitter<K, V> {

    private static final int PIECE_BYTES = 256 << 10;
    private static final int PIECE_ROWS = 16 * Column.BATCH_ROWS;

    /** Larger records gain too little for the two copies that a block makes of them. */
    private static final int MAX_AVERAGE_BYTES = 256;

    /** After a block that has not paid, this many times its records go row by row. */
    private static final int PAUSE = 15;

    private final ShuffleShape<K, V> shape;
    private final FlatRows flat;
    private final RowSender<K, V> rows;
    private final Scatter.Buckets target;
    private final long blockBytes;
    private final LongConsumer account;

    private EncodedRecords piece = new EncodedRecords(4 * PIECE_BYTES);

    /** It and the block belong to {@link #adding} until that has been joined. */
    private EncodedRecords lastPiece = new EncodedRecords(4 * PIECE_BYTES);

    private Fork<Void> adding;

    /** Null until a piece is full. */
    private GroupedBlock block;

    /** The records that are still to go row by row. */
    private long paused;

    /** See {@link RowSender#grouping}. */
    GroupingSender(
            ShuffleShape<K, V> shape,
            FlatRows flat,
            RowSender<K, V> rows,
            long blockBytes,
            LongConsumer account,
            Scatter.Buckets target) {
        this.shape = shape;
        this.flat = flat;
        this.rows = rows;
        this.blockBytes = blockBytes;
        this.account = account;
        this.target = target;
    }

    @Override
    public void emit(K key, V value) {
        if (paused > 0) {
            rows.emit(key, value);
            if (--paused == 0) {
                rows.flush();
            }
            return;
        }
        piece.encode(shape, key, value);
        if (piece.bytes() >= PIECE_BYTES || piece.size() == PIECE_ROWS) {
            try {
                endPiece();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void endPiece() throws IOException {
        awaitLastPiece();
        boolean large = piece.bytes() > (long) MAX_AVERAGE_BYTES * piece.size();
        paused = large ? PIECE_ROWS : 0;
        if (block != null && (large || block.isComplete())) {
            paused += block.hasPaid() ? 0 : (long) PAUSE * block.records();
            block.send(target);
        }
        if (paused > 0) {
            rows.send(piece);
            return;
        } else if (block == null) {
            account.accept(blockBytes + 3L * PIECE_BYTES); // with the second piece and its spans
            block = new GroupedBlock(shape, flat, blockBytes);
        }
        IdleCores cores = IdleCores.current();
        EncodedRecords full = piece;
        if (block.fitsCache() || cores.count() == 0) {
            add(full);
        } else {
            piece = lastPiece;
            lastPiece = full;
            adding = cores.fork(() -> add(full));
        }
    }

    private Void add(EncodedRecords full) {
        block.add(full.columns(), full.size());
        full.clear();
        return null;
    }

    private void awaitLastPiece() throws IOException {
        if (adding != null) {
            adding.join();
            adding = null;
        }
    }

    /** Sends the records that wait. To be called last. */
    public void finish() {
        try {
            awaitLastPiece();
            if (block != null) {
                block.send(target);
                block = null;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        rows.flush();
        rows.send(piece);
    }

    /** Makes sure that no lent thread works for it any more, also after a failure. */
    public void stop() {
        if (adding != null) {
            adding.cancel();
        }
    }
}
