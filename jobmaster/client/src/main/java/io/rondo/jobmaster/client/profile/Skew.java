package io.rondo.jobmaster.client.profile;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.base.text.Quantities.percent;

import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.profile.Finding.Cause;
import io.rondo.jobmaster.client.protocol.FrequentKey;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageProfile.LargestTask;
import io.rondo.jobmaster.client.protocol.StageSpec;
import java.util.Map;
import java.util.Optional;

/**
 * The rule for a task that holds much of a slow stage. It goes by the records, and not by the time that was lost: skew
 * costs little on a laptop's few cores, and is what keeps the same job from using a cluster.
 */
public final class Skew {
    static final String ADVICE =
            "Look for a very frequent key, such as an empty one: more reducers do not split it. Fold its values before the shuffle, filter it out, or spread it over several keys. Check the partitioner if the program has its own.";

    /** A task is worth a remark with so much {@linkplain #weight work}. */
    private static final long LONG_MILLIS = 2_000;

    /** So many records count as a millisecond of work, however quick the machine or the step. */
    private static final long RECORDS_PER_MILLI = 500;

    /** Fewer records cannot be spread evenly by their hashes, however long each takes. */
    private static final long FEW_RECORDS = 100;

    /** The part of the job's time that the task must have worked. */
    private static final double MIN_SHARE = 0.02;

    // The task must have so many times the mean of the others.
    private static final double FACTOR = 3;
    private static final double FACTOR_WITH_KEY = 2;

    /** A key is to blame only if it alone has so many times that mean. Otherwise a few ordinary keys have met in one task. */
    private static final double FACTOR_OF_KEY = 1.5;

    private Skew() {}

    /** Whether a task has done so much that it may be named, and so should report its most frequent key. */
    public static boolean mayMatter(long records, Map<String, Long> counters) {
        return mayMatter(records, WorkKind.withoutFetching(counters));
    }

    /** The same for a time of work. */
    public static boolean mayMatter(long records, long workMillis) {
        return records >= FEW_RECORDS && weight(records, workMillis) >= LONG_MILLIS;
    }

    private static long weight(long records, long workMillis) {
        return Math.max(workMillis, records / RECORDS_PER_MILLI);
    }

    /** Needs half of the stage's tasks to compare with. */
    static Optional<Finding> in(StageProfile stage, StageSpec spec, long jobMillis) {
        return stage.largest()
                .filter(task -> others(stage, task) > 0 && 2 * stage.finished() >= spec.tasks())
                .filter(task -> mayMatter(task.records(), task.workMillis()))
                .filter(task -> weight(task.records(), task.workMillis()) >= MIN_SHARE * jobMillis)
                .filter(task -> standsOut(stage, task))
                .map(task -> finding(stage, spec, task));
    }

    private static int others(StageProfile stage, LargestTask task) {
        return stage.finished() - (int) stage.counter(CounterNames.IDLE_TASKS) - (task.running() ? 0 : 1);
    }

    /** Empty partitions are no skew, unless a frequent key explains them: a stage may merely have more tasks than it needs. */
    private static boolean standsOut(StageProfile stage, LargestTask task) {
        return heavyKey(stage, task).isPresent()
                ? task.records() > FACTOR_WITH_KEY * task.othersRecords() / others(stage, task)
                : task.othersWithRecords() > 0
                        && task.records() > FACTOR * task.othersRecords() / task.othersWithRecords();
    }

    private static Optional<FrequentKey> heavyKey(StageProfile stage, LargestTask task) {
        return task.key().filter(key -> key.records() > FACTOR_OF_KEY * task.othersRecords() / others(stage, task));
    }

    private static Finding finding(StageProfile stage, StageSpec spec, LargestTask task) {
        double all = (double) task.records() + task.othersRecords();
        long usual = task.othersRecords() / others(stage, task);
        String evidence = "Task " + task.attempt().task() + " of stage " + stage.name() + " read "
                + percent(task.records() / all) + " of the records" + stepOf(spec) + ": " + count(task.records())
                + " in " + duration(Math.max(1, task.workMillis())) + (task.running() ? " so far" : "")
                + ". The others read " + count(usual) + " on average."
                + heavyKey(stage, task)
                        .map(key -> " About " + percent(Math.min(key.records(), task.records()) / all)
                                + " of all have " + (key.text().isEmpty() ? "one key" : "the key " + key.text())
                                + ".")
                        .orElse("");
        return new Finding(
                Cause.LARGE_PARTITION,
                Math.round(task.workMillis() * (1 - (double) usual / task.records())),
                evidence,
                heavyKey(stage, task).map(Skew::advice).orElse(ADVICE),
                stage.name());
    }

    /** Such as {@code " for join at Sales.java:12"}; empty for a stage without a description. */
    static String stepOf(StageSpec spec) {
        return spec.described().steps().stream()
                .filter(step -> step.rowCounter() > 0) // calls that only prepare a step, such as groupBy, have no rows
                .findFirst()
                .map(step -> " for " + step.brief() + (step.location().isEmpty() ? "" : " at " + step.location()))
                .orElse("");
    }

    private static String advice(FrequentKey key) {
        return "More reducers do not split a key. "
                + switch (key.use()) {
                    case JOIN ->
                        "Filter it out, or join its records separately. Inner, left, semi and anti joins divide a key by themselves, if several tasks send it.";
                    case SORT -> "Sort by a second field as well, with orderBy, so that equal values can be divided.";
                    case WINDOW ->
                        "A window takes a whole group in one task: filter the key out, or group by more, such as the day.";
                    case GROUPS ->
                        "Filter it out, combine its values before the shuffle with count, fold or aggregate, or spread it over several keys.";
                };
    }
}
