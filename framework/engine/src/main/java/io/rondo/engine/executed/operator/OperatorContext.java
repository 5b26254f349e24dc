package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.disk.Interrupts;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.morsel.Morsels;
import io.rondo.engine.planned.physical.Buffers;
import io.rondo.engine.planned.physical.JoinStrategy;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.Pipeline;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What an operator is made from: its node, bound to the attempt's program, and the operators that take its rows. */
public final class OperatorContext implements Closeable {
    private final Task task;
    private final PlanNode node;
    private final List<OperatorContext> consumers;
    private Operator operator;
    private long rowsInBatches;

    /** Null unless the node's mapper or reducer needs one. */
    private StrictEmitter<Object, Object> guard;

    /** Null unless a pipeline of operators on single records begins here, which may run on lent cores. */
    private ParallelPipeline parallel;

    /**
     * What the operators of one attempt share.
     *
     * @param checks each throws a failure that user code may have caught
     * @param shown the steps that have all the rows that they show
     */
    public record Task(
            StageGraph graph, Stage stage, int index, TaskHost host, List<Runnable> checks, Set<Integer> shown) {
        /** What a planning stage has chosen, by its first node. */
        public JoinStrategy strategy(int planner) {
            return JoinStrategy.decode(host.choice(graph.stageOf(planner)));
        }
    }

    private OperatorContext(Task task, PlanNode node, List<OperatorContext> consumers) {
        this.task = task;
        this.node = node;
        this.consumers = consumers;
    }

    /** Makes the operator of a node, whose consumers have been made. */
    public static OperatorContext create(Task task, PlanNode node, List<OperatorContext> consumers) throws Exception {
        OperatorContext context = new OperatorContext(task, node, consumers);
        context.operator = Operators.create(context);
        return context;
    }

    public Operator operator() {
        return operator;
    }

    /** Lets the operator pass on its last rows. From then on, records that user code gives it or emits for it are refused. */
    public void finish() throws Exception {
        if (parallel != null) {
            parallel.finish();
        }
        operator.finish();
        host().dropForeignInterrupt();
        if (operator instanceof ObjectOperator objects) {
            objects.endInput(host());
        }
        if (guard != null) {
            guard.end(host());
        }
    }

    /** Waits for the rows that the operator has given to lent cores, and passes their results on. */
    public void drain() throws Exception {
        if (parallel != null) {
            parallel.morsels().drain();
        }
    }

    @Override
    public void close() throws IOException {
        if (parallel != null) {
            parallel.close();
        }
        operator.close();
    }

    /** The rows that the operator has taken. On its way from a shuffle, a chunk or a batch counts as one row. */
    public long rows() {
        return rowsInBatches + (operator instanceof ObjectOperator objects ? objects.rows : 0);
    }

    public PlanNode node() {
        return node;
    }

    Task task() {
        return task;
    }

    TaskHost host() {
        return task.host();
    }

    BatchHost batchHost() {
        return host().batchHost();
    }

    Cursor cursor() {
        return batchHost().cursor();
    }

    NarrowSteps loops() {
        return new NarrowSteps(cursor());
    }

    /** The loops for the node's own function, which may borrow cores. */
    NarrowSteps loopsOfFunction() {
        return new NarrowSteps(
                cursor(),
                pipeline().map(pipeline -> new LentCalls(this, pipeline)).orElse(null));
    }

    /** The pipeline that begins with this node, if the attempt may run it on lent cores. */
    Optional<Pipeline> pipeline() {
        return task.graph().physical().pipelineAt(node.id()).filter(pipeline -> host().lendsSteps());
    }

    /** Called when the operator is open. Returns null unless it has a {@link #pipeline}, whose end this object then sees to. */
    ParallelPipeline beginPipeline(Morsels.Steps own, long setupNanos) {
        parallel = pipeline()
                .map(plan -> new ParallelPipeline(this, plan, own, setupNanos))
                .orElse(null);
        return parallel;
    }

    /** The first operator that takes the node's rows. */
    OperatorContext consumer() {
        return consumers.get(0);
    }

    /** Runs the {@code cleanup} of the node's mapper or reducer. If that is declared stateless, it may not emit. */
    void cleanUp(StatelessCleanup.Cleanup cleanup, Emitter<Object, Object> out) throws Exception {
        if (StatelessCleanup.appliesTo(step())) {
            StatelessCleanup.run(step(), cleanup, host());
        } else {
            cleanup.run(out);
        }
    }

    JobPlan plan() {
        return task.graph().plan();
    }

    Buffers buffers() {
        return task.graph().physical().buffers();
    }

    Step step() {
        return task.graph().step(node);
    }

    <A extends Action> A action(Class<A> type) {
        return type.cast(step().action());
    }

    <F extends Form> F form(Class<F> type) {
        return type.cast(step().form());
    }

    Shuffle shuffle() {
        return task.graph().physical().shuffle(node.shuffle());
    }

    Layout input() {
        return node.input().orElseThrow().bind(plan());
    }

    Layout output() {
        return node.output().orElseThrow().bind(plan());
    }

    Layout table() {
        return node.table().orElseThrow().bind(plan());
    }

    /** The partition that gets all records of this task, if the stage's tasks keep their order among so many. */
    int ownPartition(int partitions) {
        return (int) ((long) task.index() * partitions / task.stage().tasks());
    }

    /** Whether the node's rows are only shown, and no more are wanted. */
    boolean hasShownEnough() {
        return !node.shownBy().isEmpty() && task.shown().containsAll(node.shownBy());
    }

    /** Says that the node's step has all the rows that it shows. */
    void hasItsRows() {
        task.shown().add(node.step());
    }

    /** Gives batches to the consumers that take columns. */
    BatchOperator batches() {
        List<BatchOperator> checks = new ArrayList<>();
        List<BatchOperator> all = new ArrayList<>();
        for (OperatorContext consumer : consumers) {
            if (consumer.operator instanceof BatchOperator batches) {
                (batches instanceof CheckOperator ? checks : all).add(consumer.counting(batches));
            }
        }
        BatchOperator others = BatchOperator.toAll(all);
        if (checks.isEmpty()) {
            return others;
        }
        // A check asks for its columns in all rows, so it is no reason to decode the other columns ahead.
        return batch -> {
            for (BatchOperator check : checks) {
                check.accept(batch);
            }
            if (!all.isEmpty()) {
                others.accept(batch);
            }
        };
    }

    /** Counts batches as this node's, and passes them on. */
    BatchOperator counting(BatchOperator next) {
        return batch -> {
            rowsInBatches += batch.count();
            host().dropForeignInterrupt();
            next.accept(batch);
        };
    }

    /** The consumers that take single records. */
    List<ObjectOperator> objectConsumers() {
        List<ObjectOperator> all = new ArrayList<>();
        for (OperatorContext consumer : consumers) {
            if (consumer.operator instanceof ObjectOperator objects
                    && consumer.node.operator().takes() != OperatorKind.Takes.NOTHING) {
                all.add(objects);
            }
        }
        return all;
    }

    /** Gives records to the consumers that take single records. */
    Emitter<Object, Object> objects() {
        return Emitters.toAll(
                objectConsumers().stream().map(ObjectOperator::input).toList());
    }

    /** The same for a mapper or reducer. The user's may catch exceptions, and emit from other threads. */
    Emitter<Object, Object> objectsOf(Action.Code code) {
        Emitter<Object, Object> out = objects();
        if (code != Action.Code.USER || objectConsumers().stream().allMatch(ObjectOperator::isStrict)) {
            return out;
        }
        TaskContext progress = host().context();
        guard = new StrictEmitter<>((key, value) -> {
            boolean interrupted = Thread.currentThread().isInterrupted();
            if (interrupted) {
                host().dropForeignInterrupt();
            }
            progress.progress();
            out.emit(key, value);
            Interrupts.restore(interrupted);
        });
        task.checks().add(guard::check);
        return guard;
    }

    /** Gives the rows of batches to the consumers that take single records. */
    BatchOperator asObjects(Layout layout) {
        List<ObjectOperator> all = objectConsumers();
        return all.size() == 1 ? all.get(0).inputOf(layout, loops()) : loops().into(layout, objects());
    }
}
