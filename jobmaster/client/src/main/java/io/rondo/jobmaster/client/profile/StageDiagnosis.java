package io.rondo.jobmaster.client.profile;

import static io.rondo.base.text.Quantities.bytes;
import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.decimal;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.base.text.Quantities.percent;

import io.rondo.base.text.ShellWords;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.IdleStep;
import io.rondo.jobmaster.client.profile.Finding.Cause;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageProfile.LongestTask;
import io.rondo.jobmaster.client.protocol.StageProfile.Spread;
import io.rondo.jobmaster.client.protocol.StageProfile.WorkerPace;
import io.rondo.jobmaster.client.protocol.StageSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules that find what slowed one stage down. {@link Diagnosis} drops the findings that cost little.
 *
 * @param slots the most attempts that the job ran at once
 */
record StageDiagnosis(StageProfile stage, StageSpec spec, double slots) {
    private static final double SLOW_WORKER_FACTOR = 2;

    /** Smaller differences between workers come from polls and reports. */
    private static final long MIN_DELAY_MILLIS = 200;

    /** A task stands out with this many times the mean of the others. */
    private static final double OUTLIER_FACTOR = 3;

    /** The first task of a process may take this much longer than later ones. */
    private static final long WARM_UP_MILLIS = 5_000;

    // A task with less input is slow for another reason, however little the others have.
    private static final long LARGE_BYTES = 1 << 20;
    private static final long LARGE_RECORDS = 10_000;

    private static final long MIN_SPILLED_BYTES = 1 << 20;
    private static final int MANY_FILES = 100;
    private static final long SMALL_FILE_BYTES = 256 << 10;
    private static final int MANY_TASKS = 200;
    private static final long TINY_TASK_MILLIS = 50;

    /** On busy machines all is slower, so a task up to this length is tiny if its work is a small part of its time. */
    private static final long SHORT_TASK_MILLIS = 500;

    private static final double SMALL_WORK_SHARE = 0.25;

    /**
     * Where two rules would explain the same time, only the more specific one speaks.
     *
     * @param skew what {@link Skew} has found in the stage
     */
    List<Finding> findings(Optional<Finding> skew) {
        return Stream.of(
                        stuck(),
                        slowWorker(),
                        skew.or(this::onlyPartition),
                        (skew.isPresent() && largestIsLongest()) || stage.counter(CounterNames.IDLE_TASKS) > 0
                                ? Optional.<Finding>empty()
                                : outlier(),
                        idleCores(),
                        smallFiles().or(this::tinyTasks),
                        spilling(),
                        waste())
                .flatMap(Optional::stream)
                .toList();
    }

    private boolean largestIsLongest() {
        return stage.largest()
                .map(task -> task.attempt().task())
                .equals(stage.longest().map(task -> task.attempt().task()));
    }

    private Optional<Finding> found(Cause cause, double millis, String evidence, String advice) {
        return millis < 1
                ? Optional.empty()
                : Optional.of(
                        new Finding(cause, Math.min(stage.span(), Math.round(millis)), evidence, advice, stage.name()));
    }

    private double parallelism() {
        return Math.max(1, Math.min(spec.tasks(), slots));
    }

    private boolean readsPartitions() {
        return StageKind.of(stage.number()) == StageKind.REDUCE;
    }

    private Optional<Finding> idleCores() {
        return IdleStep.in(stage.counters()).stream()
                .findFirst()
                .flatMap(
                        step -> found(Cause.IDLE_CORES, step.millis() / parallelism(), step.evidence(), step.advice()));
    }

    /** The other rules compare with finished tasks, and so are silent about a stage that has none. */
    private Optional<Finding> stuck() {
        return stage.longest()
                .filter(task -> stage.finished() == 0 && task.millis() >= WARM_UP_MILLIS)
                .flatMap(task -> found(
                        Cause.STUCK_STAGE,
                        (double) task.millis(),
                        "Stage " + stage.name() + " has finished 0 of " + count(spec.tasks(), "task") + ". "
                                + task.attempt().name() + " has run for " + duration(task.millis()) + " on "
                                + task.worker() + ", and has read " + input(task.records(), task.bytes()) + ".",
                        "If that is longer than you expect, see what it does with bin/jobs stack "
                                + task.attempt().job() + " " + task.attempt().name() + "."));
    }

    private Optional<WorkerPace> slowPace() {
        return stage.slowest()
                .filter(pace -> pace.slowdown() >= SLOW_WORKER_FACTOR
                        && pace.medianMillis() - pace.expectedMillis() >= MIN_DELAY_MILLIS);
    }

    private Optional<Finding> slowWorker() {
        return slowPace()
                .flatMap(pace -> found(
                        Cause.SLOW_WORKER,
                        Math.max(
                                pace.busyMillis() * (1 - 1 / pace.slowdown()) / parallelism(),
                                (double) pace.medianMillis() - pace.expectedMillis()),
                        "In stage " + stage.name() + ", " + pace.worker() + " took " + decimal(pace.slowdown())
                                + " times as long as other workers for as much input: typically "
                                + duration(pace.medianMillis()) + " instead of " + duration(pace.expectedMillis())
                                + ", over " + count(pace.attempts(), "attempt") + ".",
                        "Check the load and the disks of its machine. Until it is repaired, take it out with"
                                + " bin/jobs drain " + ShellWords.quoted(pace.worker()) + "."));
    }

    private Optional<Finding> onlyPartition() {
        if (spec.tasks() != 1
                || !readsPartitions()
                || slots < 2
                || stage.records().sum() < slots
                || WorkKind.FETCHING.share(stage) > 0.5
                || WorkKind.total(stage) < WARM_UP_MILLIS) {
            return Optional.empty();
        }
        return found(
                Cause.LARGE_PARTITION,
                stage.millis().sum() * (1 - 1 / slots),
                "Stage " + stage.name() + " has one partition, so one task read all "
                        + input(stage.records().sum(), stage.bytes().sum()) + Skew.stepOf(spec) + ", in "
                        + duration(stage.millis().sum()) + ".",
                "If there are several keys, use more partitions: in the program, or with rondo.reducers.");
    }

    private Optional<Finding> outlier() {
        return stage.longest()
                .filter(task -> others(task) > 0 && 2 * stage.finished() >= spec.tasks())
                .flatMap(this::outlier);
    }

    private Optional<Finding> outlier(LongestTask task) {
        long usualMillis = meanOfOthers(task, stage.millis(), task.millis());
        long usualBytes = meanOfOthers(task, stage.bytes(), task.bytes());
        long usualRecords = meanOfOthers(task, stage.records(), task.records());
        double ifEven = (task.millis() + usualMillis * (spec.tasks() - 1.0)) / parallelism();
        double cost = Math.min((double) task.millis() - usualMillis, stage.span() - ifEven);
        String evidence = "Task " + task.attempt().task() + " of stage " + stage.name() + " read "
                + input(task.records(), task.bytes()) + Skew.stepOf(spec) + " in " + duration(task.millis())
                + (task.running() ? " so far" : "") + ". The others read " + input(usualRecords, usualBytes) + " in "
                + duration(usualMillis) + " on average.";
        boolean large = task.bytes() > Math.max(LARGE_BYTES, OUTLIER_FACTOR * usualBytes)
                || task.records() > Math.max(LARGE_RECORDS, OUTLIER_FACTOR * usualRecords);
        if (large && readsPartitions()) {
            return found(Cause.LARGE_PARTITION, cost, evidence, Skew.ADVICE);
        }
        if (large) {
            return found(
                    Cause.LARGE_SPLIT,
                    cost,
                    evidence,
                    "Lower rondo.split-size. A file that cannot be split, such as one of gzip, must be stored in parts or with another compression.");
        }
        boolean explained =
                slowPace().filter(pace -> pace.worker().equals(task.worker())).isPresent();
        return explained || task.millis() < OUTLIER_FACTOR * usualMillis + WARM_UP_MILLIS
                ? Optional.empty()
                : found(
                        Cause.SLOW_TASK,
                        cost,
                        evidence,
                        "Read the log of " + task.attempt().name()
                                + ": its start or some of its records may be costly, or " + task.worker()
                                + " may have been busy.");
    }

    private int others(LongestTask task) {
        return stage.finished() - (task.running() ? 0 : 1);
    }

    private long meanOfOthers(LongestTask task, Spread spread, long own) {
        return (spread.sum() - (task.running() ? 0 : own)) / others(task);
    }

    private static String input(long records, long bytes) {
        return count(records, "record") + (bytes == 0 ? "" : " (" + bytes(bytes) + ")");
    }

    private boolean hasTinyTasks() {
        boolean mostlyOverhead =
                WorkKind.total(stage) < SMALL_WORK_SHARE * stage.millis().sum();
        return stage.finished() >= MANY_TASKS
                && meanWorkMillis() < (mostlyOverhead ? SHORT_TASK_MILLIS : TINY_TASK_MILLIS);
    }

    private long meanWorkMillis() {
        return WorkKind.total(stage) / stage.finished();
    }

    private Optional<Finding> smallFiles() {
        long files = stage.counter(AttemptRun.INPUT_FILES);
        if (files < MANY_FILES || stage.bytes().sum() / files > SMALL_FILE_BYTES) {
            return Optional.empty();
        }
        String evidence = "Stage " + stage.name() + " read " + count(files, "file") + " of "
                + bytes(stage.bytes().sum() / files) + " on average";
        String advice = "Merge the input into files of 64 MiB or more, best where it is written.";
        double reading = WorkKind.READING.share(stage);
        return hasTinyTasks()
                ? found(
                        Cause.SMALL_FILES,
                        (double) stage.span(),
                        evidence + ", in " + count(stage.finished(), "task") + ".",
                        advice + " A larger rondo.split-size gives each task more files.")
                : found(
                        Cause.SMALL_FILES,
                        stage.span() * reading,
                        evidence + ". Opening and reading them took " + percent(reading) + " of its tasks' time.",
                        advice);
    }

    private Optional<Finding> tinyTasks() {
        return !hasTinyTasks()
                ? Optional.empty()
                : found(
                        Cause.TINY_TASKS,
                        (double) stage.span(),
                        "Stage " + stage.name() + " ran " + count(stage.finished(), "task")
                                + " that worked for " + duration(Math.max(1, meanWorkMillis()))
                                + " on average. Each had to be assigned, started and recorded.",
                        readsPartitions()
                                ? "Use fewer partitions: in the program, or with rondo.reducers."
                                : "Use fewer tasks: raise rondo.split-size, or have the source make fewer splits.");
    }

    private Optional<Finding> spilling() {
        long spilled = stage.counter(AttemptRun.SPILLED_BYTES);
        long sorted = readsPartitions() ? stage.bytes().sum() : stage.counter("rondo.map-output-bytes");
        if (spilled <= sorted / 2 || spilled < MIN_SPILLED_BYTES * stage.finished()) {
            return Optional.empty(); // the merging was mostly in memory, or that of many tiny segments
        }
        double share = WorkKind.SPILLING.share(stage) + WorkKind.MERGING.share(stage);
        return found(
                Cause.SPILLING,
                stage.span() * share,
                "Stage " + stage.name() + " had too little memory, and wrote " + bytes(spilled) + " to disk in "
                        + count(stage.counter(AttemptRun.SPILLS), "spill") + ". Spilling and merging took "
                        + percent(share) + " of its tasks' time.",
                "Give tasks more memory with rondo.task-memory, or less data with "
                        + (readsPartitions() ? "more partitions" : "a smaller rondo.split-size")
                        + ". Filter or fold records before the shuffle.");
    }

    private Optional<Finding> waste() {
        return found(
                Cause.WASTED_ATTEMPTS,
                stage.wastedMillis() / Math.max(1, Math.min(stage.wasted(), parallelism())),
                "In stage " + stage.name() + ", " + duration(stage.wastedMillis()) + " of work went into "
                        + count(stage.wasted(), "attempt") + " that failed or got lost.",
                "Read their messages and logs, and check the workers on which they ran.");
    }
}
