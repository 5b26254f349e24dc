package io.rondo.jobmaster.client.profile;

import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.Timeline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects attempts into a {@link Timeline} of limited size. */
final class TimelineBuilder {
    private static final int MAX_ATTEMPTS = 1_000;
    private static final int MAX_UNUSUAL = 500;
    private static final int MAX_LANES = 50;

    private final long start;
    private final double intervalMillis;
    private final double[] running = new double[Timeline.INTERVALS];
    private final double[] waiting = new double[Timeline.INTERVALS];
    private final Map<String, Activity> workers = new TreeMap<>();
    private final List<AttemptRun> first = new ArrayList<>();
    private final List<AttemptRun> unusual = new ArrayList<>();
    private int attempts;

    private static final class Activity {
        final double[] running = new double[Timeline.INTERVALS];
        final int[] stages = new int[Timeline.INTERVALS];
        int attempts;
        long ended;
    }

    TimelineBuilder(long start, long end) {
        this.start = start;
        this.intervalMillis = Math.max(1.0, (double) end - start) / Timeline.INTERVALS;
    }

    /** @param ready when its inputs were complete */
    void add(AttemptRun attempt, long ready) {
        if (++attempts <= MAX_ATTEMPTS) {
            first.add(attempt.withoutDetails());
        }
        if (attempt.unusual() && unusual.size() < MAX_UNUSUAL) {
            unusual.add(attempt.withoutDetails());
        }
        Activity worker = workers.computeIfAbsent(attempt.worker(), any -> new Activity());
        worker.attempts++;
        worker.ended = Math.max(worker.ended, attempt.ended());
        cover(worker.running, 1, attempt.started(), attempt.ended());
        long from = Math.max(ready, attempt.started());
        cover(running, 1, from, attempt.ended());
        for (int i = (int) position(from); i < position(attempt.ended()); i++) {
            worker.stages[i] = attempt.id().stage();
        }
    }

    void addWaiting(int tasks, long from, long to) {
        cover(waiting, tasks, from, to);
    }

    private void cover(double[] means, int count, long from, long to) {
        double left = position(from);
        double right = position(to);
        for (int i = (int) left; i < right && left < right; i++) {
            means[i] += count * (Math.min(right, i + 1) - Math.max(left, i));
        }
    }

    /** Times outside of the job occur when the clocks of two masters differ. */
    private double position(long time) {
        return Math.max(0, Math.min(Timeline.INTERVALS, ((double) time - start) / intervalMillis));
    }

    /** @param preferred workers that get a lane before others */
    Timeline build(Set<String> preferred) {
        List<Timeline.Lane> lanes = workers.keySet().stream()
                .sorted(Comparator.comparingLong(
                        worker -> preferred.contains(worker) ? Long.MIN_VALUE : -workers.get(worker).ended))
                .limit(MAX_LANES)
                .sorted()
                .map(this::lane)
                .toList();
        return new Timeline(
                boxed(running),
                boxed(waiting),
                lanes,
                workers.size(),
                attempts <= MAX_ATTEMPTS ? first : unusual,
                attempts);
    }

    private Timeline.Lane lane(String worker) {
        Activity its = workers.get(worker);
        return new Timeline.Lane(
                worker,
                its.attempts,
                boxed(its.running),
                Arrays.stream(its.stages).boxed().toList());
    }

    private static List<Double> boxed(double[] values) {
        return Arrays.stream(values).boxed().toList();
    }
}
