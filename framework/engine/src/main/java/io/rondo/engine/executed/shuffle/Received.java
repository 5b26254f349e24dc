package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.graph.JobPlan;
import java.io.IOException;
import java.util.function.Supplier;

/** A partition as the pairs that the first operator of its task takes. For one thread. */
public interface Received {
    /** Moves to the next pair. Returns false after the last. */
    boolean next() throws IOException;

    /** After a failure of a fold, it is the key whose values the fold was given. */
    Object key();

    Object value();

    /** Whether the keys are the program's. */
    default boolean hasKeys() {
        return true;
    }

    /** @param head the operator with which the task begins */
    static Received of(Partition partition, OperatorKind head, Shuffle shuffle, JobPlan plan) {
        ShuffleShape<Object, Object> shape = shuffle.receiving(plan);
        if (shuffle.isReadInChunks()) {
            return new Pieces(partition::nextChunk, partition::bucket);
        } else if (head == OperatorKind.RECEIVE_SORTED) {
            return new Pieces(
                    shape.fold().isPresent() ? new FoldedBatches(partition, shape)::next : partition::nextBatch,
                    () -> null);
        }
        return head == OperatorKind.REDUCE
                ? new ReduceInput<>(partition, shape)
                : new PartitionRecords<>(partition, shape, head.leavesViews());
    }

    /** Chunks under the numbers of their buckets, or sorted batches without a key. */
    final class Pieces implements Received {
        private interface Reader {
            Object next() throws IOException;
        }

        private final Reader reader;
        private final Supplier<Object> keys;
        private Object piece;

        private Pieces(Reader reader, Supplier<Object> keys) {
            this.reader = reader;
            this.keys = keys;
        }

        @Override
        public boolean next() throws IOException {
            piece = reader.next();
            return piece != null;
        }

        @Override
        public Object key() {
            return keys.get();
        }

        @Override
        public Object value() {
            return piece;
        }

        @Override
        public boolean hasKeys() {
            return false;
        }
    }
}
