package io.rondo.jobmaster.client.profile;

import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.AttemptRun.Outcome;
import io.rondo.jobmaster.client.protocol.FrequentKey;
import io.rondo.jobmaster.client.protocol.HeapUse;
import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageProfile.LargestTask;
import io.rondo.jobmaster.client.protocol.StageProfile.LongestTask;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sums up the tasks of one stage. */
final class StageProfiler {
    /** The time of what has not happened yet. */
    private static final long NEVER = Long.MAX_VALUE;

    /** A job's own code can report counters of any name. */
    private static final int MAX_COUNTERS = 64;

    private static final int MAX_TICKS = 10_000;

    private final int number;
    private final int tasks;
    private final long ready;
    private final long end;
    private final long tickMillis;

    /** The ticks from {@code ready} on in which an attempt worked. A stage pauses before it repeats lost tasks. */
    private final BitSet active = new BitSet();

    private final SpreadBuilder millis;
    private final SpreadBuilder bytes;
    private final SpreadBuilder records;
    private final WorkerPaces paces = new WorkerPaces();
    private final Map<String, Long> counters = new HashMap<>();

    private long ended;
    private long lastResult;
    private int tried;
    private int finished;
    private int wasted;
    private long wastedMillis;
    private LongestTask longest;
    private AttemptRun largest;
    private long received;
    private int withRecords;

    /**
     * @param ready when the stage's inputs were complete
     * @param end of the job, or now
     */
    StageProfiler(int number, int tasks, long ready, long end) {
        this.end = end;
        this.tickMillis = Math.max(0, end - ready) / MAX_TICKS + 1;
        this.number = number;
        this.tasks = tasks;
        this.ready = ready;
        this.millis = new SpreadBuilder(tasks);
        this.bytes = new SpreadBuilder(tasks);
        this.records = new SpreadBuilder(tasks);
    }

    int number() {
        return number;
    }

    long ready() {
        return ready;
    }

    int untried() {
        return tasks - tried;
    }

    /** When all tasks had finished for the first time. */
    long completed() {
        return finished < tasks ? NEVER : tasks == 0 ? 0 : lastResult;
    }

    void add(List<AttemptRun> task) {
        tried++;
        AttemptRun result = null;
        for (AttemptRun attempt : task) {
            if (attempt.ended() >= ready) {
                active.set(tick(attempt.ended() - working(attempt)), tick(attempt.ended()));
                ended = Math.max(ended, attempt.ended());
            }
            if (attempt.outcome().finished()) {
                if (result == null) {
                    lastResult = Math.max(lastResult, attempt.ended());
                } else {
                    waste(result);
                }
                result = attempt;
            } else if (attempt.outcome() == Outcome.RUNNING) {
                offerAsLongest(attempt);
                offerAsLargest(attempt);
            } else if (attempt.outcome() != Outcome.CANCELLED) {
                waste(attempt);
            }
        }
        if (result != null) {
            addResult(result, task);
        }
    }

    private void addResult(AttemptRun result, List<AttemptRun> task) {
        finished++;
        millis.add(result.id().task(), working(result));
        bytes.add(result.id().task(), result.inputBytes());
        records.add(result.id().task(), result.inputRecords());
        offerAsLongest(result);
        offerAsLargest(result);
        received += received(result);
        withRecords += received(result) > 0 ? 1 : 0;
        result.counters().forEach((name, value) -> {
            if (!CounterNames.isProgram(name)
                    && !FrequentKey.isPart(name)
                    && (counters.size() < MAX_COUNTERS || counters.containsKey(name))) {
                counters.merge(name, value, HeapUse.isSize(name) ? Long::max : Long::sum);
            }
        });
        paces.add(result, working(result), result, false);
        for (AttemptRun other : task) {
            if (other.outcome() == Outcome.CANCELLED
                    && other.started() < result.started()
                    && other.ended() >= result.ended()) {
                paces.add(other, working(other), result, working(other) >= 2 * working(result));
            }
        }
    }

    private int tick(long time) {
        return (int) (Math.max(0, Math.min(time, end) - ready) / tickMillis);
    }

    private void waste(AttemptRun attempt) {
        wasted++;
        wastedMillis += working(attempt);
    }

    private void offerAsLongest(AttemptRun attempt) {
        if (working(attempt) > (longest == null ? 0 : longest.millis())) {
            longest = new LongestTask(
                    attempt.id(),
                    attempt.worker(),
                    attempt.outcome() == Outcome.RUNNING,
                    working(attempt),
                    attempt.inputBytes(),
                    attempt.inputRecords());
        }
    }

    private void offerAsLargest(AttemptRun attempt) {
        if (StageKind.of(number) == StageKind.REDUCE && received(attempt) > (largest == null ? 0 : received(largest))) {
            largest = attempt;
        }
    }

    private static long received(AttemptRun attempt) {
        return attempt.inputRecords() + attempt.counter(ShuffleCounters.JOINED_RECORDS);
    }

    private LargestTask besideOthers(AttemptRun task) {
        boolean running = task.outcome() == Outcome.RUNNING;
        return new LargestTask(
                task.id(),
                running,
                WorkKind.withoutFetching(task.counters()),
                received(task),
                received - (running ? 0 : received(task)),
                withRecords - (running ? 0 : 1),
                FrequentKey.in(task.counters()));
    }

    private long working(AttemptRun attempt) {
        return Math.max(0, attempt.ended() - Math.max(ready, attempt.started()));
    }

    StageProfile profile() {
        return new StageProfile(
                number,
                active.cardinality() * tickMillis,
                ended,
                finished,
                millis.build(),
                bytes.build(),
                records.build(),
                counters,
                Optional.ofNullable(longest),
                paces.slowest(),
                wasted,
                wastedMillis,
                Optional.ofNullable(largest).map(this::besideOthers));
    }
}
