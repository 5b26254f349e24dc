package io.rondo.cli;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Computes a job's throughput, and the work that takes most of its stage's time, from the growth of its counters
 * between two calls. The worker's {@code AttemptTimer} and attempts write these counters.
 */
final class Throughput {
    /** Shortest time between two measurements; a shorter one is not accurate. */
    private static final long MIN_NANOS = 900_000_000;

    private Map<String, Long> before = Map.of();
    private long beforeAt;
    private String text = "";

    /** Text for the end of the progress line, or an empty string: {@code 143 MB/s, 11.8 M records/s, sorting 54%}. */
    String since(JobStatus status, long nanoTime) {
        if (status.state() != JobState.RUNNING) {
            text = "";
        } else if (beforeAt == 0) {
            remember(status, nanoTime);
        } else if (nanoTime - beforeAt >= MIN_NANOS) {
            text = clause(status, (nanoTime - beforeAt) / 1e9);
            remember(status, nanoTime);
        }
        return text;
    }

    private void remember(JobStatus status, long nanoTime) {
        before = status.counters();
        beforeAt = nanoTime;
    }

    private String clause(JobStatus status, double seconds) {
        // Of several stages, maps may wait for reduces.
        boolean maps = ShownStages.several(status)
                ? status.maps().running() > 0
                : status.maps().done() < status.maps().tasks();
        String stage = maps ? "map" : "reduce";
        double bytes = grown(status, "rondo." + stage + "-input-bytes") / seconds;
        double records = grown(status, "rondo." + stage + "-input-records") / seconds;
        List<String> closer = new ArrayList<>();
        if (bytes >= 0.5e6) {
            closer.add(String.format(Locale.ROOT, "%.0f MB/s", bytes / 1e6));
        }
        if (records >= 0.5) {
            closer.add(amount(records) + " records/s");
        }
        bottleneck(status, stage).ifPresent(closer::add);
        return closer.isEmpty() ? "" : "  " + String.join(", ", closer);
    }

    private Optional<String> bottleneck(JobStatus status, String stage) {
        String prefix = "rondo." + stage + "-";
        String suffix = "-ms";
        Map<String, Long> spent = new TreeMap<>();
        for (String name : status.counters().keySet()) {
            if (name.startsWith(prefix) && name.endsWith(suffix)) {
                String work = name.substring(prefix.length(), name.length() - suffix.length());
                spent.put(work.replace('-', ' '), Math.max(0, grown(status, name)));
            }
        }
        long all = spent.values().stream().mapToLong(Long::longValue).sum();
        return spent.entrySet().stream()
                .max(Comparator.comparingLong(Map.Entry::getValue))
                .filter(most -> most.getValue() > 0)
                .map(most -> most.getKey() + " " + 100 * most.getValue() / all + "%");
    }

    private long grown(JobStatus status, String counter) {
        return status.counters().getOrDefault(counter, 0L) - before.getOrDefault(counter, 0L);
    }

    private static String amount(double records) {
        return records >= 1e6
                ? String.format(Locale.ROOT, "%.1f M", records / 1e6)
                : records >= 1e3
                        ? String.format(Locale.ROOT, "%.0f k", records / 1e3)
                        : String.format(Locale.ROOT, "%.0f", records);
    }
}
