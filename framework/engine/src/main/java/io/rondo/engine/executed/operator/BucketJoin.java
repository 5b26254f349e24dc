package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.JoinLayout;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;
import java.io.IOException;
import java.util.BitSet;

/**
 * Joins two sides that were both sent in chunks. It is given those of one side and reads those of the other, and makes a table of each of the right side's buckets.
 * It is usually given the left side. The caller exchanges the sides if the given one is the smaller.
 *
 * <p>If that bucket is too large, both sides are cut into smaller ones in scratch files (a Grace hash join). Where that
 * does not help, since one key has too many rows, the right side is loaded in pieces, and the left one is read once for
 * each.
 */
final class BucketJoin extends ChunkReceiver {
    private final JoinType type;
    private final boolean isGivenRight;
    private final long maxBytes;
    private final Partition others;
    private final Side left;
    private final Side right;
    private final KeyOrigins origins;
    private final JoinProbe probe;
    private final Bucket bucket = new Bucket(1);

    /** The next chunk of the side that it reads, or null. */
    private ByteView nextOther;

    private int present;

    BucketJoin(
            Action.Join join,
            JoinLayout layout,
            boolean isGivenRight,
            long maxBytes,
            BatchHost host,
            Partition others,
            BatchOperator next)
            throws IOException {
        super(host);
        this.type = join.type();
        this.isGivenRight = isGivenRight;
        this.maxBytes = maxBytes;
        this.others = others;
        this.left = new Side(layout.left());
        this.right = new Side(layout.right());
        this.origins = new KeyOrigins(layout.left().keys());
        this.probe = new JoinProbe(join, layout, host, next);
        this.nextOther = others.nextChunk();
        host.reserve(maxBytes);
    }

    @Override
    void begin(int number) throws Exception {
        present = number;
        if (!isGivenRight) {
            readOthers();
            bucket.endRight();
        }
    }

    @Override
    void add(ByteView chunk) throws Exception {
        add(chunk, isGivenRight);
    }

    @Override
    void end() throws Exception {
        if (isGivenRight) {
            bucket.endRight();
            readOthers();
        }
        bucket.endLeft();
    }

    private void readOthers() throws Exception {
        for (; nextOther != null && others.bucket() <= present; nextOther = others.nextChunk()) {
            if (others.bucket() == present) {
                add(nextOther, !isGivenRight);
                host.cursor().leave();
            }
        }
    }

    private void add(ByteView chunk, boolean ofRight) throws Exception {
        if (ofRight) {
            bucket.addRight(chunk);
        } else {
            bucket.addLeft(chunk);
        }
    }

    @Override
    public void close() throws IOException {
        bucket.close();
    }

    private Batch decodeLeft(ByteView chunk) {
        host.progress();
        left.chunks.decodeAlone(chunk, left.rows);
        return origins.batch(left.rows.columns(), left.rows.size());
    }

    private JoinTable tableOfRight() {
        return new JoinTable(
                right.layout.keys(), right.layout.values(), right.rows, type.filters(), ParallelWork.ALONE);
    }

    /** The rows of one side that are in memory. */
    private final class Side {
        final Layout layout;
        final Schema schema;
        final Chunks chunks;
        final ColumnBuffer rows;
        long bytes;

        Side(Layout layout) {
            this.layout = layout;
            this.schema = Schema.of(layout);
            this.chunks = new Chunks(schema);
            this.rows = new ColumnBuffer(schema.width(), Column.BATCH_ROWS);
        }

        void add(ByteView chunk) {
            host.progress();
            chunks.decode(chunk, rows);
        }

        /** Adds a chunk, and returns whether the rows are now too many. */
        boolean fills(ByteView chunk) {
            int before = rows.size();
            add(chunk);
            bytes += schema.weigh(rows.columns(), before, rows.size())
                    + (long) JoinTable.ROW_OVERHEAD * (rows.size() - before);
            return bytes > maxBytes;
        }

        void spill(Overflow target) throws IOException {
            target.write(layout.keys(), schema, rows.columns(), rows.size());
            clear();
        }

        void clear() {
            rows.clear();
            bytes = 0;
        }
    }

    private final class Bucket implements AutoCloseable {
        private final int level;

        /** Both are null while the right side fits. */
        private Overflow rightFiles;

        private Overflow leftFiles;

        Bucket(int level) {
            this.level = level;
        }

        void addRight(ByteView chunk) throws IOException {
            if (right.fills(chunk)) {
                rightFiles = rightFiles == null ? new Overflow(host, level, chunk) : rightFiles;
                right.spill(rightFiles);
            }
        }

        void endRight() throws IOException {
            if (rightFiles == null) {
                probe.use(tableOfRight(), type);
            } else {
                right.spill(rightFiles);
                leftFiles = rightFiles.cutAlike();
                left.clear();
            }
        }

        void addLeft(ByteView chunk) throws Exception {
            if (leftFiles == null) {
                probe.accept(decodeLeft(chunk));
            } else if (left.fills(chunk)) {
                left.spill(leftFiles);
            }
        }

        void endLeft() throws Exception {
            right.clear();
            if (leftFiles == null) {
                return;
            }
            left.spill(leftFiles);
            long all = 0;
            for (int number = 0; number < Overflow.BUCKETS; number++) {
                all += rightFiles.bytes(number);
            }
            for (int number = 0; number < Overflow.BUCKETS; number++) {
                if (leftFiles.bytes(number) == 0) {
                    continue;
                }
                if (level == Overflow.MAX_LEVEL || rightFiles.bytes(number) == all) {
                    new Pieces(leftFiles, number).join(rightFiles);
                    continue;
                }
                try (Bucket smaller = new Bucket(level + 1)) {
                    rightFiles.read(number, smaller::addRight);
                    smaller.endRight();
                    leftFiles.read(number, smaller::addLeft);
                    smaller.endLeft();
                }
            }
            close();
        }

        @Override
        public void close() throws IOException {
            Overflow one = leftFiles;
            Overflow other = rightFiles;
            try (one;
                    other) {
                leftFiles = null;
                rightFiles = null;
            }
        }
    }

    /** Joins a bucket's left rows with one piece of its right rows after the other. */
    private final class Pieces {
        private final Overflow leftFiles;
        private final int number;

        /** The left rows that have had a match, by their place in the file. */
        private final BitSet matched = new BitSet();

        private final int[] chosen = new int[Column.BATCH_ROWS];
        private int first;

        Pieces(Overflow leftFiles, int number) {
            this.leftFiles = leftFiles;
            this.number = number;
        }

        void join(Overflow rightFiles) throws Exception {
            rightFiles.read(number, chunk -> {
                if (right.fills(chunk)) {
                    joinPiece();
                }
            });
            joinPiece();
            if (type.keepsLeft()) {
                probe.use(tableOfRight(), type);
                forEachLeft(this::joinUnmatched);
            }
        }

        private void joinPiece() throws Exception {
            probe.use(tableOfRight(), type.onlyMatches());
            forEachLeft(batch -> {
                if (type.ofLeft(true) == JoinType.Result.ITSELF) {
                    joinUnmatched(batch);
                } else if (type.keepsMatches()) {
                    probe.accept(batch);
                }
                Batch found = probe.matching(batch);
                for (int i = 0; i < found.count(); i++) {
                    matched.set(first + found.rows()[i]);
                }
            });
            right.clear();
        }

        private void joinUnmatched(Batch batch) throws Exception {
            int count = 0;
            for (int row = 0; row < batch.count(); row++) {
                chosen[count] = row;
                count += matched.get(first + row) ? 0 : 1;
            }
            if (count > 0) {
                probe.accept(batch.withRows(chosen, count));
            }
        }

        private void forEachLeft(BatchOperator sink) throws Exception {
            first = 0;
            leftFiles.read(number, chunk -> {
                Batch batch = decodeLeft(chunk);
                sink.accept(batch);
                first = Math.addExact(first, batch.count());
            });
        }
    }
}
