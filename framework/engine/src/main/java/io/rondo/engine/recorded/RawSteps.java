package io.rondo.engine.recorded;

import io.rondo.api.Dataset;
import io.rondo.api.codec.ByteView;
import io.rondo.api.io.Sink;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.shuffle.RawKey;
import io.rondo.engine.data.shuffle.RawKeys;
import io.rondo.engine.data.shuffle.RawPartition;
import io.rondo.engine.recorded.graph.Call;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.List;

/** Steps for another framework's tasks, which encode, partition and group their records themselves. Only workers run them. */
public final class RawSteps {
    /** Marks a mapper whose integration gives each task static fields of its own, so that the planner need not look at them. */
    public interface WithOwnStaticFields {}

    private RawSteps() {}

    /**
     * Sorts the records within their partitions. Each task of the next stage then has one record, even if its partition
     * is empty: the partition's number and a cursor over it.
     *
     * @param records straight from a mapper, which may emit on any thread, but on one at a time
     */
    @SuppressWarnings("unchecked") // the plan holds records as objects
    public static Dataset<Integer, RawPartition> shuffle(
            Dataset<RawKey, ByteView> records, RawKeys keys, int partitions) {
        ShuffleFormat format = ShuffleFormat.hashed(
                (Codec<Object>) (Codec<?>) keys, Codecs.key(DataType.of(ByteView.class)), partitions);
        StepTypes types = StepTypes.of(DataType.of(Integer.class), DataType.of(RawPartition.class));
        return new RecordedDataset<>(((RecordedDataset<?, ?>) records).use().gather("shuffle", format, types));
    }

    /** Shows people these calls in place of the step that has made the records, which wraps their code. */
    public static <K, V> Dataset<K, V> shownAs(List<Call> calls, Dataset<K, V> records) {
        Flow flow = ((RecordedDataset<?, ?>) records).use();
        flow.plan().showAs(flow.step(), calls);
        return new RecordedDataset<>(flow);
    }

    /** Ends a chain of steps at a named output, which is then the only one that the plan needs. */
    public static void writeByName(Dataset<?, ?> records, String name, Sink<?, ?> sink) {
        Flow flow = ((RecordedDataset<?, ?>) records).use();
        flow.plan().writeByName(flow, name, sink);
    }
}
