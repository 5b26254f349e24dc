package io.rondo.jobmaster.client.profile;

import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.StageProfile.WorkerPace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Compares the workers of a stage by medians, which one large task does not change. A worker's first attempts include
 * the start of a process, so they are compared only with other first attempts.
 */
final class WorkerPaces {
    private final Map<String, Samples> workers = new TreeMap<>();

    private static final class Samples {
        final LongStream.Builder millis = LongStream.builder();
        final LongStream.Builder bytes = LongStream.builder();
        final LongStream.Builder records = LongStream.builder();
        final LongStream.Builder starts = LongStream.builder();
        long firstEnd = Long.MAX_VALUE;
        int attempts;
        long busy;
        boolean overtaken;
    }

    /**
     * @param firstMillis of the attempts that began before any had ended there
     * @param warm whether there are later attempts
     */
    private record Medians(String worker, long millis, long firstMillis, boolean warm, long bytes, long records) {}

    /**
     * @param result the task's successful attempt, which tells its input
     * @param overtaken whether another worker did the same task in half the time
     */
    void add(AttemptRun attempt, long millis, AttemptRun result, boolean overtaken) {
        Samples samples = workers.computeIfAbsent(attempt.worker(), any -> new Samples());
        samples.millis.add(millis);
        samples.bytes.add(result.inputBytes());
        samples.records.add(result.inputRecords());
        samples.starts.add(attempt.started());
        samples.firstEnd = Math.min(samples.firstEnd, attempt.ended());
        samples.attempts++;
        samples.busy += millis;
        samples.overtaken |= overtaken;
    }

    /** To be called once. A single slow attempt says nothing about its worker, unless it was overtaken. */
    Optional<WorkerPace> slowest() {
        List<Medians> all = new ArrayList<>();
        workers.forEach((worker, its) -> all.add(medians(worker, its)));
        all.sort(Comparator.comparingLong(Medians::millis));
        int typical = (all.size() - 1) / 2;
        return all.stream()
                .skip(typical + 1L)
                .map(one -> pace(one, all.get(typical)))
                .filter(pace -> pace.attempts() > 1 || workers.get(pace.worker()).overtaken)
                .max(Comparator.comparingDouble(WorkerPace::slowdown));
    }

    private WorkerPace pace(Medians one, Medians typical) {
        double moreInput = Math.max(
                (one.bytes() + 1.0) / (typical.bytes() + 1.0), (one.records() + 1.0) / (typical.records() + 1.0));
        Samples samples = workers.get(one.worker());
        return new WorkerPace(
                one.worker(),
                samples.attempts,
                one.millis(),
                Math.round(
                        Math.max(1, one.warm() ? typical.millis() : Math.max(typical.millis(), typical.firstMillis()))
                                * Math.max(1, moreInput)),
                samples.busy);
    }

    private static Medians medians(String worker, Samples its) {
        long[] millis = its.millis.build().toArray();
        long[] starts = its.starts.build().toArray();
        LongStream.Builder first = LongStream.builder();
        LongStream.Builder later = LongStream.builder();
        for (int i = 0; i < millis.length; i++) {
            (starts[i] < its.firstEnd ? first : later).add(millis[i]);
        }
        long ofAll = median(Arrays.stream(millis));
        long ofLater = median(later.build());
        return new Medians(
                worker,
                ofLater > 0 ? Math.min(ofAll, ofLater) : ofAll,
                median(first.build()),
                ofLater > 0,
                median(its.bytes.build()),
                median(its.records.build()));
    }

    private static long median(LongStream values) {
        return SpreadBuilder.quantile(values.sorted().toArray(), 0.5);
    }
}
