package io.rondo.tests.faults.machines;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Records the heap, file descriptors and threads of processes over time, from {@code /proc} and {@code jcmd}. */
final class ProcessMetrics {
    private static final double MAX_GROWTH = 1.3;

    private final Map<String, List<Sample>> samples = new TreeMap<>();

    private record Sample(long liveBytes, long descriptors, long threads) {}

    /** Takes a sample of a running process, after a garbage collection. */
    void sample(String name, long pid) throws IOException {
        samples.computeIfAbsent(name, any -> new ArrayList<>())
                .add(new Sample(live(pid), count(pid, "fd"), count(pid, "task")));
    }

    private static long live(long pid) throws IOException {
        Process histogram = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        Long.toString(pid),
                        "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String output = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String last = output.lines()
                .filter(line -> line.startsWith("Total"))
                .findFirst()
                .orElseThrow(() -> new IOException("jcmd says of process " + pid + ": " + output));
        String[] words = last.split("\\s+");
        return Long.parseLong(words[2]);
    }

    private static long count(long pid, String what) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(pid), what))) {
            return entries.count();
        }
    }

    /** Rows of a table: the mean of each process in the second and in the last quarter of the samples. */
    String rows() {
        StringBuilder text = new StringBuilder();
        samples.forEach((name, all) -> text.append(String.format(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %.0f | %.0f | %.0f | %.0f |%n",
                name,
                second(all, Sample::liveBytes) / (1 << 20),
                last(all, Sample::liveBytes) / (1 << 20),
                second(all, Sample::descriptors),
                last(all, Sample::descriptors),
                second(all, Sample::threads),
                last(all, Sample::threads))));
        return text.toString();
    }

    /** What has grown from the second quarter to the last by more than a change of leaders explains. */
    List<String> grown() {
        Map<String, ToLongFunction<Sample>> figures =
                Map.of("heap", Sample::liveBytes, "descriptors", Sample::descriptors, "threads", Sample::threads);
        List<String> grown = new ArrayList<>();
        samples.forEach((name, all) -> figures.forEach((figure, what) -> {
            if (last(all, what) > MAX_GROWTH * second(all, what)) {
                grown.add(figure + " of " + name);
            }
        }));
        return grown;
    }

    private static double second(List<Sample> all, ToLongFunction<Sample> what) {
        return mean(all.subList(all.size() / 4, all.size() / 4 + quarter(all)), what);
    }

    private static double last(List<Sample> all, ToLongFunction<Sample> what) {
        return mean(all.subList(all.size() - quarter(all), all.size()), what);
    }

    private static int quarter(List<Sample> all) {
        return Math.max(1, all.size() / 4);
    }

    private static double mean(List<Sample> some, ToLongFunction<Sample> what) {
        return some.stream().mapToLong(what).average().orElse(0);
    }
}
