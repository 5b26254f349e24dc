package io.rondo.engine.executed.operator;

import io.rondo.api.CurrentTask;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.shuffle.EncodedKey;
import io.rondo.engine.executed.morsel.Morsels;
import io.rondo.engine.executed.morsel.ResultWriter;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.Pipeline;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.plan.cores.IdleCores;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A pipeline of stateless operators on single records, with a copy for each lent thread. Code that provably keeps nothing is
 * shared by all threads. A step that is only declared stateless gets an instance for each.
 */
final class ParallelPipeline implements Morsels.Pipeline {
    private final Pipeline plan;
    private final TaskHost host;
    private final List<OperatorContext> operators = new ArrayList<>();
    private final Morsels.Steps own;
    private final Emitter<Object, Object> out;
    private final Queue<Copy> copies = new ConcurrentLinkedQueue<>();

    // All three are null unless the results are encoded.
    private final ShuffleFormat format;
    private final EncodedKey encodedKey;
    private final EncodedKey encodedValue;

    private final Morsels morsels;

    /** Made when the first operator is open. */
    ParallelPipeline(OperatorContext first, Pipeline plan, Morsels.Steps own, long setupNanos) {
        this.plan = plan;
        this.host = first.host();
        this.own = own;
        OperatorContext last = first;
        for (operators.add(first); operators.size() < plan.nodes().size(); operators.add(last)) {
            last = last.consumer();
        }
        this.out = last.objects();
        this.format = plan.results() == Pipeline.Results.ENCODED
                ? last.consumer().shuffle().format(last.plan())
                : null;
        this.encodedKey = format == null ? null : new EncodedKey(format.keys());
        this.encodedValue = format == null ? null : new EncodedKey(format.values());
        this.morsels = new Morsels(this, IdleCores.current(), first.cursor(), setupNanos);
        if (operators.stream().anyMatch(ParallelPipeline::hasOwnInstance)) {
            host.copiesInstances();
        }
    }

    Pipeline plan() {
        return plan;
    }

    Morsels morsels() {
        return morsels;
    }

    @Override
    public void run(Object key, Object value) throws Exception {
        own.run(key, value);
    }

    @Override
    public Morsels.Steps copy(ResultWriter results) throws Exception {
        host.prepareLentThread();
        Copy copy = new Copy(results);
        copies.add(copy);
        return copy.open();
    }

    @Override
    public void passOn(Object key, Object value) {
        out.emit(key, value);
    }

    @Override
    public void passOnEncoded(byte[] bytes, int start, int endOfKey, int end) {
        out.emit(encodedKey.set(bytes, start, endOfKey), encodedValue.set(bytes, endOfKey, end));
    }

    @Override
    public Emitter<Object, Object> output(String name) {
        return host.context().output(name);
    }

    @Override
    public void reserve(long bytes) {
        host.batchHost().reserve(bytes);
    }

    @Override
    public void progress() {
        host.batchHost().progress();
    }

    @Override
    public void failed() {
        host.batchHost().failed();
    }

    /** Passes on the last results, and cleans up the instances of the lent threads. */
    void finish() throws Exception {
        morsels.drain();
        for (Copy copy : copies) {
            copy.finish();
        }
    }

    void close() {
        morsels.close();
        copies.forEach(Copy::close);
    }

    /** The steps of one lent thread. The task's thread ends them, once that thread has no morsel. */
    private final class Copy {
        private final ResultWriter results;
        private final TaskContext context;
        private final JobPlan definition;
        private final List<Link> links = new ArrayList<>();
        private boolean finished;

        Copy(ResultWriter results) {
            this.results = results;
            this.context = new LentContext(host.context(), results);
            CurrentTask.use(context); // the thread ends with the attempt
            this.definition =
                    plan.redefines() ? host.defineAgain() : operators.get(0).plan();
            if (plan.redefines()) {
                definition.binding().bindLike(operators.get(0).plan().binding(), context);
            }
        }

        Morsels.Steps open() throws Exception {
            Emitter<Object, Object> next = writer();
            for (int i = operators.size() - 1; i >= 0; i--) {
                links.add(0, new Link(operators.get(i), mapperOf(operators.get(i)), next));
                next = links.get(0);
            }
            for (Link link : links) {
                if (hasOwnInstance(link.operator)) {
                    link.mapper.setup(context);
                }
            }
            Link first = links.get(0);
            return new Morsels.Steps() {
                @Override
                public void beginMorsel() {
                    CurrentTask.use(context); // the thread may have worked for another pipeline since its last morsel
                }

                @Override
                public void run(Object key, Object value) {
                    first.emit(key, value);
                }
            };
        }

        private Emitter<Object, Object> writer() {
            ShuffleFormat codecs = format == null ? null : format.copy();
            return switch (plan.results()) {
                case OBJECTS -> results::add;
                case ENCODED -> (key, value) -> results.addEncoded(key, value, codecs);
                case COPIED ->
                    Emitters.copying(operators.get(operators.size() - 1).step().types(), results::add);
                case SNAPSHOTS -> (key, value) -> results.addMutable(null, key, value);
            };
        }

        /** Null for an operator that copies. */
        private Mapper<Object, Object, Object, Object> mapperOf(OperatorContext operator) {
            Action action = definition.steps().get(operator.node().step()).action();
            if (operator.operator() instanceof SourceOperator source) {
                ShuffleFormat received = operator.shuffle().format(operator.plan());
                return new GroupMapper(
                        hasOwnInstance(operator)
                                ? ((Action.Gather) action)
                                        .reducer()
                                        .orElseThrow()
                                        .get()
                                : source.reducer(),
                        received.copy());
            } else if (operator.operator() instanceof MapperOperator mapping) {
                return hasOwnInstance(operator)
                        ? ((Action.Each) action).mapper().get()
                        : mapping.mapper();
            }
            return null;
        }

        void finish() throws Exception {
            for (Link link : links) {
                if (hasOwnInstance(link.operator)) {
                    StatelessCleanup.run(link.operator.step(), link.mapper::cleanup, host);
                }
                link.next.end(host);
            }
            for (Link link : links.subList(1, links.size())) { // the first operator has counted its rows
                ((ObjectOperator) link.operator.operator()).rows += link.rows;
            }
            finished = true;
        }

        void close() {
            if (plan.redefines()) {
                definition.binding().end(finished);
            }
        }
    }

    private static boolean hasOwnInstance(OperatorContext operator) {
        return operator.step().state() == StateScope.STATELESS
                && operator.node().operator() != OperatorKind.COPY;
    }

    /** One operator on a lent thread. It fails if a later one has, even if its mapper has caught that failure. */
    private static final class Link implements Emitter<Object, Object> {
        final OperatorContext operator;
        final Mapper<Object, Object, Object, Object> mapper;
        private final StrictEmitter<Object, Object> next;
        long rows;

        Link(OperatorContext operator, Mapper<Object, Object, Object, Object> mapper, Emitter<Object, Object> next) {
            this.operator = operator;
            this.mapper = mapper != null ? mapper : (key, value, copying) -> copying.emit(key, value);
            this.next = new StrictEmitter<>(
                    mapper != null ? next : Emitters.copying(operator.step().types(), next));
        }

        @Override
        public void emit(Object key, Object value) {
            rows++;
            try {
                mapper.map(key, value, next);
            } catch (Exception e) {
                throw Unchecked.rethrow(e);
            }
            next.check();
        }
    }
}
