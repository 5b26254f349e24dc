package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.Function2;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Lookup;
import io.rondo.api.Reducer;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Action.Code;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Records the steps that number all records of a dataset. Each task numbers and counts its own. The records then wait, as
 * for any lookup that is made of them, until the counts tell where each task's numbers begin.
 */
final class NumberSteps {
    private static final String VERB = "rowNumber";
    private static final DataType TASK = DataType.of(Integer.class);
    private static final DataType COUNT = DataType.of(Long.class);

    /** The key of a record while it waits. */
    record Placed<K>(K key, int task, long number) {}

    private NumberSteps() {}

    /** @param last the shuffle that the records come straight from; null if there is none */
    static Flow of(Flow flow, LastShuffle last, Function2<Object, Object, Object> result) {
        OptionalInt input = inputOf(flow);
        Flow ordered;
        if (input.isPresent()) {
            ordered = flow;
        } else if (last instanceof LastShuffle.ByOtherKey shuffle && shuffle.sort() != null) {
            ordered = WholeDatasetSteps.sortedWithoutTies(shuffle.sort());
        } else {
            throw new IllegalPlan("rowNumber needs an order that is the same in each run, and these records have none."
                    + " Put sortedBy or orderBy right before it, or number them before the first shuffle, join or"
                    + " union.");
        }
        Lookup<Integer, Long> before = recordsBefore(ordered);
        DataType placed = new DataType(Placed.class, List.of(flow.keyType()));
        Action numbering = new Action.Each(
                () -> new NumberingMapper(before, result), Code.CHANGES_KEYS, new Form.Numbering(input, result));
        return ordered.then(
                        VERB,
                        new Action.Each(Placing::new, Code.CHANGES_KEYS, new Form.Blind(true)),
                        StepTypes.of(placed, flow.valueType()))
                .then(VERB, numbering, flow.types().withValues(() -> ResultTypes.of(result, VERB)), result, before)
                .withSorted(true);
    }

    /** The input from which the records come through steps for single records; empty if there is none. */
    private static OptionalInt inputOf(Flow flow) {
        Step step = flow.step();
        while (step.action() instanceof Action.Each) {
            step = flow.plan().step(step.inputs().get(0));
        }
        return step.action() instanceof Action.Read read ? OptionalInt.of(read.input()) : OptionalInt.empty();
    }

    /** For each task, the number of records in the tasks before it. */
    private static Lookup<Integer, Long> recordsBefore(Flow flow) {
        ShuffleFormat format = ShuffleFormat.inOrder(Codecs.key(TASK), Codecs.value(COUNT), 1);
        Flow sums = flow.then(
                        VERB, new Action.Each(Counting::new, Code.CHANGES_KEYS, new Form.Blind(false)), Flow.INTERNAL)
                .then(
                        VERB,
                        new Action.Gather(format, Optional.of(Adding::new), Code.CHANGES_KEYS),
                        StepTypes.of(TASK, COUNT));
        return flow.plan()
                .ownLookup(sums.then(VERB, new Action.Broadcast(sums.hashed(VERB)), sums.types())
                        .step());
    }

    private static final class Placing extends MapperOfTask {
        private long records;

        @Override
        public void map(Object key, Object value, Emitter<Object, Object> out) {
            out.emit(new Placed<>(key, task, ++records), value);
        }
    }

    private static final class Counting extends MapperOfTask {
        private long records;

        @Override
        public void map(Object key, Object value, Emitter<Object, Object> out) {
            records++;
        }

        @Override
        public void cleanup(Emitter<Object, Object> out) {
            out.emit(task, records);
        }
    }

    private static final class Adding implements Reducer<Object, Object, Object, Object> {
        private long records;

        @Override
        public void reduce(Object task, Iterable<Object> count, Emitter<Object, Object> out) {
            out.emit(task, records);
            records += (Long) count.iterator().next();
        }
    }
}
