package io.rondo.worker.attempt;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.planned.stage.Operation;
import io.rondo.engine.planned.stage.Operator;
import io.rondo.engine.planned.stage.StageGraph;
import io.rondo.engine.recorded.graph.OutputPlan;
import java.util.Optional;

/**
 * Passes records as views of their bytes where neither user code nor a format needs objects, so that none are created
 * only to be written again. The results are the same.
 *
 * <p>Views reuse the ordinary formats, so no format needs a second reader and writer for raw bytes.
 */
final class PassThrough {
    private PassThrough() {}

    /** Whether the task that begins with this operator can pass its records on as views. */
    static boolean possible(StageGraph graph, Operator head) {
        boolean givesViews = head.operation() instanceof Operation.Read read
                ? graph.plan().inputs().get(read.input()).asViews().isPresent()
                : head.operation() instanceof Operation.Receive receive
                        && receive.reducer().isEmpty()
                        && receive.shuffle().format().partitioner().isEmpty();
        return givesViews && consumersTakeViews(graph, head, head.operation() instanceof Operation.Read);
    }

    /** @param maySend whether keys and values are both views, as a shuffle needs them; a fold leaves objects */
    private static boolean consumersTakeViews(StageGraph graph, Operator operator, boolean maySend) {
        return operator.consumers().stream().map(graph.operators()::get).allMatch(consumer -> {
            if (consumer.operation() instanceof Operation.Write write) {
                OutputPlan<?, ?> output = graph.plan().outputs().get(write.output());
                return output.files()
                                .filter(files -> files.format().takesViews())
                                .isPresent()
                        && output.directory().isEmpty();
            }
            return consumer.operation() instanceof Operation.Send send
                    ? maySend && !send.shuffle().format().callsFunctions()
                    : consumer.operation() instanceof Operation.Union && consumersTakeViews(graph, consumer, maySend);
        });
    }

    /** The same shape for records that are views. */
    static ShuffleShape<Object, Object> ofViews(ShuffleShape<Object, Object> shape) {
        DataType view = DataType.of(ByteView.class);
        return new ShuffleShape<>(
                shape.keys().plain() ? Codecs.shuffleKey(view) : shape.keys(),
                shape.values().plain() ? Codecs.value(view) : shape.values(),
                Optional.empty(),
                Optional.empty(),
                shape.boundaries(),
                shape.partitions());
    }
}
