package io.rondo.jobmaster.client.profile;

import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.StageProfile.WorkerPace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Compares the workers of a stage by medians, which neither one large task nor the start of a process changes. */
final class WorkerPaces {
    private final Map<String, Samples> workers = new TreeMap<>();

    private static final class Samples {
        final LongStream.Builder millis = LongStream.builder();
        final LongStream.Builder bytes = LongStream.builder();
        final LongStream.Builder records = LongStream.builder();
        int attempts;
        long busy;
        boolean overtaken;
    }

    private record Medians(String worker, long millis, long bytes, long records) {}

    /**
     * @param result the task's successful attempt, which tells its input
     * @param overtaken whether another worker did the same task in half the time
     */
    void add(String worker, long millis, AttemptRun result, boolean overtaken) {
        Samples samples = workers.computeIfAbsent(worker, any -> new Samples());
        samples.millis.add(millis);
        samples.bytes.add(result.inputBytes());
        samples.records.add(result.inputRecords());
        samples.attempts++;
        samples.busy += millis;
        samples.overtaken |= overtaken;
    }

    /** To be called once. A single slow attempt says nothing about its worker, unless it was overtaken. */
    Optional<WorkerPace> slowest() {
        List<Medians> all = new ArrayList<>();
        workers.forEach((worker, its) ->
                all.add(new Medians(worker, median(its.millis), median(its.bytes), median(its.records))));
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
                Math.round(Math.max(1, typical.millis()) * Math.max(1, moreInput)),
                samples.busy);
    }

    private static long median(LongStream.Builder values) {
        return SpreadBuilder.quantile(values.build().sorted().toArray(), 0.5);
    }
}
