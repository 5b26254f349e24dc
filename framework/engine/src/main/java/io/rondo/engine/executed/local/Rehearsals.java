package io.rondo.engine.executed.local;

import io.rondo.api.codec.ByteView;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.SettingKey;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.StateReport;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.engine.recorded.reject.RowText;
import io.rondo.plan.cores.IdleCores;
import io.rondo.plan.spi.LocalEngine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs a job in the ways in which a large input or a failure would have it run, for a test that compares the results. No
 * run is committed. A number of reducers or a split size that the job gives holds in all of them. For one thread.
 */
public final class Rehearsals {
    private static final int LENT_CORES = 3;

    private final TestJob job;
    private final LocalStorage files = new LocalStorage();

    /** By the names of the outputs. */
    private final Map<String, Boolean> limited = new HashMap<>();

    /** Null before the first run. */
    private JobPlanner.PlannedJob first;

    /**
     * The text of a record that was written.
     *
     * @param key empty if it has none, or one that only says where it stood in its input
     */
    public record Row(String key, String value) {}

    /** The rows of each output that has any, by the output's name. */
    public record Written(Map<String, List<Row>> rows) {}

    public Rehearsals(TestJob job) {
        this.job = job;
    }

    /** Runs the job as it is. This must be the first run. */
    public Written asGiven() throws Exception {
        return run(job, Map.of(), files, 0);
    }

    /** Runs each task twice, and keeps what the second attempt leaves. */
    public Written withRepeatedAttempts() throws Exception {
        return run(job, Map.of(), files, 1);
    }

    /** Runs the stateless steps on several threads. By this run's clock every record is costly, and goes to a thread by itself. */
    public Written withThreads() throws Exception {
        AtomicLong clock = new AtomicLong();
        IdleCores cores = IdleCores.open(() -> LENT_CORES, () -> clock.addAndGet(TimeUnit.SECONDS.toNanos(10)));
        try (cores) {
            return asGiven();
        }
    }

    /** Which steps the first run has found to be stateless. */
    public StateReport state() {
        return StateReport.of(first.state());
    }

    /** Leaves out each {@code combine} before a reducer. */
    public Written withoutCombiners() throws Exception {
        return run(job, Map.of(JobPlan.WITHOUT_COMBINERS, "true"), files, 0);
    }

    /** Cuts each input into about this many splits, as far as its format or its source allows. */
    public Written withSplits(int pieces) throws Exception {
        return withSplits(pieces, Map.of());
    }

    /** The same splits, without each {@code combine} before a reducer. */
    public Written withSplitsWithoutCombiners(int pieces) throws Exception {
        return withSplits(pieces, Map.of(JobPlan.WITHOUT_COMBINERS, "true"));
    }

    private Written withSplits(int pieces, Map<String, String> internal) throws Exception {
        String key = SettingKey.SPLIT_SIZE.key();
        OptionalLong smallest = first.splits().stream()
                .mapToLong(InputSplit::length)
                .filter(length -> length > 0)
                .min();
        if (smallest.isEmpty() || job.settings().containsKey(key)) {
            return asGiven();
        }
        TestJob cut = job.setting(key, Math.max(1, smallest.getAsLong() / pieces));
        return run(cut, internal, new SmallBlocks(pieces), 0);
    }

    /** Gives this many reducers to each shuffle for which the program has not chosen. */
    public Written withReducers(int count) throws Exception {
        boolean given = job.settings().containsKey(SettingKey.REDUCERS.key());
        return run(given ? job : job.reducers(count), Map.of(), files, 0);
    }

    /** @param internal settings that no user can give */
    private Written run(TestJob test, Map<String, String> internal, Storage storage, int lostAttempts)
            throws Exception {
        Map<String, List<Row>> rows = new TreeMap<>();
        LocalRun.Witness witness = (output, key, value) ->
                rows.computeIfAbsent(output.name(), name -> new ArrayList<>()).add(row(output, key, value));
        return LocalJobEngine.withRun(
                new LocalEngine.Job(
                        () -> Plans.program(test.program()),
                        test.arguments(),
                        test.files(),
                        test.settings(),
                        test.overwrite(),
                        true),
                request -> first == null ? request : likeFirst(request, internal),
                storage,
                run -> {
                    first = first == null ? run.planned() : first;
                    run.rehearse(lostAttempts, witness);
                    return new Written(rows);
                });
    }

    /** A later run has the start time of the first, and does not fail on a warning that only its own tasks cause. */
    private JobRequest likeFirst(JobRequest request, Map<String, String> internal) {
        Map<String, String> settings = new HashMap<>(request.settings());
        settings.putAll(first.plan().fixed());
        settings.putAll(internal);
        return request.withSettings(settings).without(SettingKey.FAIL_ON_WARNING);
    }

    private Row row(OutputPlan<?, ?> output, Object key, Object value) {
        if (limited.computeIfAbsent(output.name(), this::followsLimit)) {
            return new Row("", "a row after limit");
        }
        return new Row(key == null || output.types().positions() ? "" : text(key), text(value));
    }

    /** A limit that no fold selects for may keep any records, so only their number says something. */
    private boolean followsLimit(String output) {
        JobPlan plan = first.plan();
        return plan.steps().stream()
                .filter(step -> step.action() instanceof Action.Write write
                        && plan.outputs().get(write.output()).name().equals(output))
                .flatMap(write -> plan.leadingTo(write.id()).stream().mapToObj(plan.steps()::get))
                .anyMatch(step -> step.verb().equals("limit")
                        && step.action() instanceof Action.Gather gather
                        && gather.format().fold().isEmpty());
    }

    /** Bytes may come as an array in one run and as a view in another. */
    private static String text(Object object) {
        return RowText.of(object instanceof byte[] bytes ? new ByteView(bytes) : object);
    }
}
