package io.rondo.engine.executed.task;

import io.rondo.api.Emitter;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.codec.BranchCopies;
import io.rondo.engine.data.codec.Pair;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.executed.operator.BatchPipeline;
import io.rondo.engine.executed.operator.BatchPipeline.Link;
import io.rondo.engine.executed.operator.BatchSource;
import io.rondo.engine.planned.stage.JoinStrategy;
import io.rondo.engine.planned.stage.Operation;
import io.rondo.engine.planned.stage.Operator;
import io.rondo.engine.planned.stage.Shuffle;
import io.rondo.engine.planned.stage.Stage;
import io.rondo.engine.planned.stage.StageGraph;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import io.rondo.engine.recorded.pipe.PipeMapper;
import io.rondo.engine.recorded.reject.RejectTally;
import io.rondo.engine.recorded.reject.RejectTap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The operators of one attempt, each connected to the next. An engine calls {@link #setup}, gives it the task's records
 * or groups, calls {@link #cleanup}, and closes it in any case. Exceptions of user code pass unchanged. For one thread.
 */
public final class Pipeline implements AutoCloseable {
    private final StageGraph graph;
    private final Stage stage;
    private final TaskHost host;
    private final IntPredicate steps;
    private final Demand demand;
    /** The step that reads the task's input, if the demand for its records is limited; otherwise null. */
    private final Step limitedRead;

    /** By the operators' ids, so that each is cleaned up before those that take its records. */
    private final Map<Integer, Link> links = new TreeMap<>();

    private final Map<Integer, Emitter<Object, Object>> inputs = new HashMap<>();
    private final List<StrictEmitter<Object, Object>> guards = new ArrayList<>();
    private final Set<Integer> lookups = new TreeSet<>();
    /** By the ids of the operators that leave their rejects. */
    private final Map<Integer, RejectTap> taps = new TreeMap<>();
    /** Null if the task takes single records. */
    private final Reducer<Object, Object, Object, Object> reducer;

    /** Null while a sample is taken. */
    private final BatchPipeline batches;

    private final Optional<BatchSource> source;
    private final Emitter<Object, Object> first;
    private Planning planning;

    /** Connects a task's operators, and gets their tables, partitions and outputs from the host. */
    public Pipeline(StageGraph graph, Stage stage, int task, TaskHost host) throws Exception {
        this(graph, stage, task, host, step -> true);
    }

    /** @param steps accepts the ids of the steps that are to run; the others get no records */
    public Pipeline(StageGraph graph, Stage stage, int task, TaskHost host, IntPredicate steps) throws Exception {
        this.graph = graph;
        this.stage = stage;
        this.host = host;
        this.steps = steps;
        Operator head = graph.head(stage, task);
        Operation.Receive receive = head.operation() instanceof Operation.Receive one ? one : null;
        this.demand = new Demand(graph.plan());
        this.limitedRead = receive == null && demand.isLimited(head.step()) ? head.step() : null;
        this.reducer =
                receive == null ? null : receive.reducer().map(Supplier::get).orElse(null);
        this.batches = host.batchHost()
                .map(batchHost -> new BatchPipeline(graph, stage, task, batchHost, new Singles()))
                .orElse(null);
        if (batches != null) {
            batches.prepare(head);
        }
        this.source = batches != null && receive == null ? batches.source(head) : Optional.empty();
        this.first = receive != null && receive.shuffle().inChunks()
                ? batches.receiver(head)
                : output(head, receive != null && receive.code() == Action.Code.USER);
        for (int id : List.copyOf(taps.keySet())) {
            taps.get(id).connect(output(graph.operators().get(id), false));
        }
        lookups.addAll(head.step().lookups());
        graph.plan().binding().bind(host.context());
        for (int lookup : lookups) {
            // A stage that only holds or samples the records for a step does not await the step's lookups.
            Shuffle records = graph.lookups().get(lookup);
            if (graph.senders(records).stream().map(Stage::index).allMatch(stage.awaits()::contains)) {
                bind(lookup, records);
            }
        }
    }

    private void bind(int lookup, Shuffle records) throws Exception {
        LookupTable table = host.table(records);
        LookupTable.Reader reader =
                table.reader(records.format().keys(), records.format().values());
        if (table.repeatedKey().isPresent()) {
            Object key = records.format().keys().decode(table.repeatedKey().get());
            if (!reader.isUnknown(key)) {
                throw new IllegalPlan("A lookup has several records with the key " + key
                        + ". Fold them into one before lookup(), or use a join.");
            }
        }
        graph.plan().binding().bind(lookup, reader);
    }

    /**
     * The emitter for an operator's records. Consumers that only encode a record, or take it apart, get it first. Of the others, the last
     * gets the record itself and the rest get copies, so that none sees what another has changed.
     *
     * @param ofUser whether the user's code emits, which may use a record again and catch exceptions
     */
    private Emitter<Object, Object> output(Operator operator, boolean ofUser) throws Exception {
        List<Emitter<Object, Object>> all = new ArrayList<>();
        List<Emitter<Object, Object>> mappers = new ArrayList<>();
        boolean onlyHost = true;
        for (Operator consumer : consumers(operator)) {
            Optional<Emitter<Object, Object>> collector =
                    batches == null ? Optional.empty() : batches.collector(consumer);
            if (collector.isPresent()) {
                all.add(collector.get());
            } else {
                (consumer.operation().onlyEncodes() ? all : mappers).add(input(consumer));
                onlyHost &= !links.containsKey(consumer.id());
            }
        }
        for (int i = 0; i < mappers.size(); i++) {
            StepTypes types = operator.step().types();
            if (i < mappers.size() - 1) {
                all.add(Emitters.copying(types, new BranchCopies(), mappers.get(i)));
            } else {
                all.add(ofUser ? Emitters.copying(types, mappers.get(i)) : mappers.get(i));
            }
        }
        return ofUser && !onlyHost ? guarded(Emitters.toAll(all)) : Emitters.toAll(all);
    }

    private Emitter<Object, Object> guarded(Emitter<Object, Object> out) {
        TaskContext context = host.context();
        StrictEmitter<Object, Object> guard = new StrictEmitter<>((key, value) -> {
            context.progress();
            out.emit(key, value);
        });
        guards.add(guard);
        return guard;
    }

    /** The operators that work on an operator's records, past those that only pass them on. */
    private List<Operator> consumers(Operator operator) {
        List<Operator> all = new ArrayList<>();
        for (int id : operator.consumers()) {
            Operator next = graph.operators().get(id);
            if (!steps.test(next.step().id()) || !isChosen(next)) {
                continue;
            }
            if (next.operation() instanceof Operation.Each each && each.each().form() instanceof Form.Rejects rejects) {
                taps.put(id, rejects.tap());
            } else {
                boolean passes =
                        next.operation() instanceof Operation.Union || next.operation() instanceof Operation.When;
                all.addAll(passes ? consumers(next) : List.of(next));
                if (!passes) {
                    lookups.addAll(next.step().lookups());
                }
            }
        }
        return all;
    }

    private boolean isChosen(Operator operator) {
        return !(operator.operation() instanceof Operation.When when)
                || (strategy(when.planner()) == JoinStrategy.BROADCAST) == when.broadcast();
    }

    private JoinStrategy strategy(int planner) {
        return JoinStrategy.decode(host.choice(graph.stageOf(planner)));
    }

    /** The emitter that gives records to an operator. */
    private Emitter<Object, Object> input(Operator operator) throws Exception {
        if (!inputs.containsKey(operator.id())) {
            inputs.put(operator.id(), open(operator));
        }
        return inputs.get(operator.id());
    }

    private Emitter<Object, Object> open(Operator operator) throws Exception {
        Operation operation = operator.operation();
        if (operation instanceof Operation.Send send) {
            return host.send(send.shuffle());
        } else if (operation instanceof Operation.Write write) {
            return host.write(write.output());
        } else if (stage.kind() == Stage.Kind.PLAN) {
            planning = new Planning(graph, operation);
            return planning;
        }
        boolean ofUser = operation instanceof Operation.Each each && each.each().code() == Action.Code.USER;
        Link link = new Link(mapper(operation, operator.step()), output(operator, ofUser));
        links.put(operator.id(), link);
        Emitter<Object, Object> input = Emitters.through(link.mapper(), link.out());
        if (link.mapper() instanceof ConcurrentCalls) { // which keeps records that the step before may use again
            Step before = graph.plan().steps().get(operator.step().inputs().get(0));
            input = Emitters.copying(before.types(), input);
        }
        return operation instanceof Operation.Each ? demand.before(operator.step(), input) : input;
    }

    private Mapper<Object, Object, Object, Object> mapper(Operation operation, Step step) throws Exception {
        if (operation instanceof Operation.Each each) {
            return each.each().form() instanceof Form.MapConcurrently form && batches != null
                    ? new ConcurrentCalls(
                            form,
                            host.batchHost().orElseThrow().cursor(),
                            Emitters.copies(step.types().values()).orElse(UnaryOperator.identity()))
                    : each.each().mapper().get();
        } else if (operation instanceof Operation.MergeJoin join) {
            return new MergeJoin(join.join(), host.partition(join.right()), host);
        } else if (operation instanceof Operation.Sample sample) {
            return new SamplingMapper(sample, host.context().task(), stage.tasks());
        } else if (operation instanceof Operation.Pack pack) {
            Integer partition = (int) ((long) host.context().task() * pack.partitions() / stage.tasks());
            return (key, value, out) -> out.emit(partition, new Pair(key, value));
        } else if (operation instanceof Operation.Unpack) {
            return Pair::unpack;
        }
        throw new IllegalArgumentException(
                "no mapper does " + operation.getClass().getSimpleName());
    }

    /** Calls the setup of each mapper and reducer. */
    public void setup() throws Exception {
        if (reducer != null) {
            reducer.setup(host.context());
        }
        for (Link link : links.values()) {
            if (link.mapper() instanceof PipeMapper pipe) {
                pipe.use(host.files());
            }
            link.mapper().setup(host.context());
        }
    }

    /** Takes the batches of a split whose reader has them. Empty if the task takes single records only. */
    public Optional<BatchSource> source() {
        return source;
    }

    /** Whether the rest of the task's split need not be read, since its records would only be shown. */
    public boolean hasEnough() {
        return limitedRead != null && demand.isMet(limitedRead);
    }

    /** Takes a record of a split, or of a shuffle that has no reducer. */
    public void accept(Object key, Object value) throws Exception {
        first.emit(key, value);
    }

    /** Takes a group of a shuffle. */
    public void reduce(Object key, Iterable<Object> values) throws Exception {
        if (reducer != null) {
            reducer.reduce(key, values, first);
        } else {
            for (Object value : values) {
                first.emit(key, value);
            }
        }
    }

    /** Lets each operator emit its last records. */
    public void cleanup() throws Exception {
        check();
        if (reducer != null) {
            reducer.cleanup(first);
        }
        for (int id = 0; id < graph.operators().size(); id++) {
            if (batches != null) {
                batches.finish(id);
            }
            Link link = links.get(id);
            boolean needless = link != null
                    && link.mapper() instanceof ConcurrentCalls
                    && demand.isMet(graph.operators().get(id).step());
            if (link != null && !needless) {
                link.mapper().cleanup(link.out());
                if (link.mapper() instanceof RejectTally tally) {
                    host.count(CounterNames.REJECTED_ROWS, tally.count());
                }
            }
        }
        check();
    }

    /** Throws the failure of a step that an earlier mapper or reducer has caught. */
    private void check() {
        for (StrictEmitter<Object, Object> guard : guards) {
            guard.check();
        }
        if (batches != null) {
            batches.check();
        }
    }

    /**
     * The choice of a planning task, after its last record.
     *
     * @param maxBytes the limit of the encoded choice, at least a few thousand; a total order gets fewer ranges if its
     *     boundaries take more
     */
    public byte[] choice(int maxBytes) {
        return planning.choose(maxBytes);
    }

    /** Ends commands and threads, and deletes temporary files. */
    @Override
    public void close() throws IOException {
        for (Link link : links.values()) {
            if (link.mapper() instanceof PipeMapper pipe) {
                pipe.close();
            } else if (link.mapper() instanceof ConcurrentCalls calls) {
                calls.close();
            }
        }
        try (batches) {
            for (Link link : links.values()) {
                if (link.mapper() instanceof MergeJoin join) {
                    join.close();
                }
            }
        }
    }

    private final class Singles implements BatchPipeline.Singles {
        @Override
        public List<Operator> consumers(Operator operator) {
            return Pipeline.this.consumers(operator);
        }

        @Override
        public Emitter<Object, Object> input(Operator operator) throws Exception {
            return Pipeline.this.input(operator);
        }

        @Override
        public Emitter<Object, Object> output(Operator operator) throws Exception {
            return Pipeline.this.output(operator, false);
        }

        @Override
        public Optional<Link> link(Operator operator) {
            return demand.isLimited(operator.step()) ? Optional.empty() : Optional.ofNullable(links.get(operator.id()));
        }

        @Override
        public Optional<BatchWriter> writer(int output) {
            return host.batches(output);
        }

        @Override
        public Groups<ByteView, ByteView> partition(Shuffle shuffle) throws Exception {
            return host.partition(shuffle);
        }

        @Override
        public void count(String counter) {
            host.count(counter, 1);
        }

        @Override
        public JoinStrategy strategy(int planner) {
            return Pipeline.this.strategy(planner);
        }
    }
}
