package io.rondo.spark;

import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.jobmaster.client.SkewNotice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.spark.shared.StageRdd;
import io.rondo.spark.shared.StageWork;
import io.rondo.spark.shared.TaskFailed;
import io.rondo.spark.task.JobDescription;
import io.rondo.spark.task.TaskResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.CollectionAccumulator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has Spark compute the stages of one job. Each planning stage is a job of Spark, since its choice shapes what follows,
 * and all that remains is one more. Spark keeps shuffles between its jobs, so no stage runs twice. For one thread.
 */
final class StageRun {
    private static final Logger LOG = LoggerFactory.getLogger(StageRun.class);
    private static final long POLL_MILLIS = 200;
    private static final long END_SECONDS = 10;

    private final SparkDriver driver;
    private final PlannedJob planned;
    private final List<StageSpec> specs;
    private final JobWatch watch;
    private final ChosenAttempts attempts;
    private final Broadcast<byte[]> description;
    private final CollectionAccumulator<byte[]> results;
    /** By the numbers of the stages. */
    private final Map<Integer, StageRdd.Exchange> exchanges = new HashMap<>();
    /** The stages that no other has asked for so far. */
    private final Map<Integer, StageRdd> unread = new LinkedHashMap<>();

    private final ShuffleBalance balance = new ShuffleBalance();
    private final FinishedTasks finished;
    private int resultsTaken;
    private boolean sharesObjects;

    StageRun(SparkDriver driver, PlannedJob planned, JobDescription job, JobWatch watch, ChosenAttempts attempts) {
        this.driver = driver;
        this.planned = planned;
        this.specs = job.submission().stages();
        this.watch = watch;
        this.attempts = attempts;
        this.finished = new FinishedTasks(job.submission());
        this.description = driver.spark().broadcast(JobDescription.WIRE.encode(job));
        this.results = driver.spark().sc().collectionAccumulator();
    }

    /** Returns when an attempt of each task is chosen. */
    void run() throws ExecutionException, InterruptedException {
        try {
            runStages();
        } catch (ExecutionException e) {
            sharesObjects |= TaskFailed.leftSharedObjects(e);
            throw e;
        } finally {
            if (sharesObjects) {
                endOnExecutors();
            }
        }
    }

    /** Spark has no call to all executors, but it deals the tasks of a stage to them in turn. A busy executor may get none. */
    private void endOnExecutors() throws InterruptedException {
        StageWork work = new StageWork(
                watch.job(),
                StageWork.END_OF_JOB,
                description,
                driver.hadoop(),
                new HashMap<>(),
                new ArrayList<>(),
                results);
        List<List<String>> anyHosts = Collections.nCopies(driver.spark().defaultParallelism(), List.of());
        driver.spark().setCallSite("close shared objects");
        Future<?> ending = new StageRdd(driver.spark().sc(), work, anyHosts, new HashMap<>())
                .toJavaRDD()
                .countAsync();
        try {
            ending.get(END_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("The shared objects of {} are not closed: {}", watch.job(), e.toString());
            ending.cancel(true);
        }
    }

    private void runStages() throws ExecutionException, InterruptedException {
        driver.spark().setJobGroup(watch.job(), planned.plan().name(), true);
        for (Stage stage : planned.graph().stages()) {
            StageSpec spec = specs.get(stage.index());
            if (attempts.tasks(spec) == 0) {
                continue;
            }
            StageRdd rdd = rdd(stage, spec);
            if (stage.kind() == Stage.Kind.PLAN) {
                compute(rdd.toJavaRDD());
            } else {
                unread.put(spec.number(), rdd);
            }
            if (!stage.sends().isEmpty()) {
                exchanges.put(
                        spec.number(),
                        new StageRdd.Exchange(
                                rdd,
                                stage.sends().stream()
                                        .mapToInt(Shuffle::partitions)
                                        .sum()));
            }
        }
        // In a union, Spark runs the tasks of all these stages side by side.
        compute(unread.values().stream()
                .map(StageRdd::toJavaRDD)
                .reduce(driver.spark().emptyRDD(), JavaRDD::union));
        for (StageSpec spec : specs) {
            if (attempts.done(spec.number()) != attempts.tasks(spec)) {
                throw new IllegalStateException(
                        "Spark has not reported all tasks of " + StageKind.nameOf(spec.number()));
            }
        }
        for (Stage stage : planned.graph().stages()) {
            balance.requireComplete(specs.get(stage.index()).number(), partitions(stage));
        }
        try {
            SkewNotice.give(finished.profile(watch.await(0, 0), System.currentTimeMillis()));
        } catch (RuntimeException e) { // the job must commit all the same
            LOG.debug("{} has no profile", watch.job(), e);
        }
    }

    private static List<Integer> partitions(Stage stage) {
        return new ArrayList<>(stage.sends().stream().map(Shuffle::partitions).toList());
    }

    private StageRdd rdd(Stage stage, StageSpec spec) {
        Map<Integer, StageRdd.Exchange> inputs = new HashMap<>(exchanges);
        inputs.keySet()
                .removeIf(
                        other -> !spec.reads().contains(other) && !spec.awaits().contains(other));
        unread.keySet().removeAll(inputs.keySet());
        Map<Integer, byte[]> choices = new HashMap<>();
        for (int awaited : spec.awaits()) {
            attempts.choice(awaited).ifPresent(choice -> choices.put(awaited, choice.content()));
        }
        driver.spark().setCallSite(StageKind.nameOf(spec.number()) + ": " + stage.steps()); // for Spark's pages
        return new StageRdd(
                driver.spark().sc(),
                new StageWork(
                        watch.job(), spec.number(), description, driver.hadoop(), choices, partitions(stage), results),
                IntStream.range(0, stage.tasks())
                        .mapToObj(task -> hosts(stage, task))
                        .toList(),
                inputs);
    }

    private List<String> hosts(Stage stage, int task) {
        if (stage.kind() != Stage.Kind.MAP) {
            return List.of();
        }
        return planned.splits().get(planned.graph().split(stage, task)).hosts();
    }

    private void compute(JavaRDD<?> rdd) throws ExecutionException, InterruptedException {
        Future<?> computing = rdd.countAsync();
        try {
            for (boolean ended = false; !ended; ) {
                watch.checkKilled();
                ended = awaitEnd(computing);
                takeResults();
            }
        } finally {
            computing.cancel(true);
        }
    }

    private static boolean awaitEnd(Future<?> computing) throws ExecutionException, InterruptedException {
        try {
            computing.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    @SuppressWarnings("SystemOut") // where show prints on every engine
    private void takeResults() {
        List<byte[]> all = results.value();
        if (all.size() > resultsTaken) {
            for (byte[] encoded : all.subList(resultsTaken, all.size())) {
                TaskResult result = TaskResult.WIRE.decode(encoded);
                sharesObjects |= result.sharesObjects();
                if (attempts.add(FinishedTasks.withoutKey(result))) {
                    finished.add(result, System.currentTimeMillis());
                    balance.add(result.report().attempt().stage(), result.segments());
                    System.out.print(result.shown());
                }
            }
            resultsTaken = all.size();
            watch.show(JobState.RUNNING, attempts, null);
        }
    }
}
