package io.rondo.tests.faults.machines;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The results of a soak test's jobs by kind, and all violations. */
final class SoakLedger {
    static final String FILE = "a file written";
    static final String SMALL_JOB = "a small job";
    static final String LARGE_SORT = "a large sort";

    /** @param end as of {@link System#nanoTime} */
    private record Took(long end, long nanos) {}

    /** The numbers for one kind of job. */
    static final class Row {
        int submitted;
        int succeeded;
        int failedAsTold;
        int killedAsTold;
    }

    private final Map<String, Row> rows = new TreeMap<>();
    private final List<String> wrong = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, List<Took>> times = new TreeMap<>();
    private int notAcknowledged;
    private long looks;
    private int lost;
    private int committedTwice;

    synchronized Row row(String kind) {
        return rows.computeIfAbsent(kind, any -> new Row());
    }

    synchronized void submitted(String kind) {
        row(kind).submitted++;
    }

    synchronized void succeeded(String kind) {
        row(kind).succeeded++;
    }

    synchronized void failedAsTold(String kind) {
        row(kind).failedAsTold++;
    }

    synchronized void killedAsTold(String kind) {
        row(kind).killedAsTold++;
    }

    synchronized void lost(String what) {
        lost++;
        wrong(what);
    }

    synchronized void committedTwice(String what) {
        committedTwice++;
        wrong(what);
    }

    void wrong(String what) {
        System.out.println("WRONG: " + what);
        wrong.add(what);
    }

    synchronized void took(String work, long start) {
        long end = System.nanoTime();
        times.computeIfAbsent(work, any -> new ArrayList<>()).add(new Took(end, end - start));
    }

    synchronized int count(String work) {
        return times.getOrDefault(work, List.of()).size();
    }

    /** The median time of the work that ended within a span, in milliseconds; 0 if none did. */
    synchronized long medianMillis(String work, long from, long to) {
        long[] sorted = times.getOrDefault(work, List.of()).stream()
                .filter(took -> took.end() >= from && took.end() < to)
                .mapToLong(Took::nanos)
                .sorted()
                .toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2] / 1_000_000;
    }

    synchronized void notAcknowledged() {
        notAcknowledged++;
    }

    synchronized int failedWrites() {
        return notAcknowledged;
    }

    synchronized void looked(long times) {
        looks += times;
    }

    synchronized long looks() {
        return looks;
    }

    synchronized int lost() {
        return lost;
    }

    synchronized int committedTwice() {
        return committedTwice;
    }

    synchronized Map<String, Row> rows() {
        return new TreeMap<>(rows);
    }

    synchronized int submitted() {
        return rows.values().stream().mapToInt(row -> row.submitted).sum();
    }

    List<String> wrong() {
        return List.copyOf(wrong);
    }
}
