package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs a command and samples its memory, time and disk use, and those of its children, through {@code /proc} of Linux.
 */
final class MeasuredProcess {
    private static final long SAMPLE_MILLIS = 20;
    private static final String SECONDS = "seconds ";
    private static final String FIGURE = "figure ";
    private static final double TICKS_A_SECOND = 100;

    private final List<ProcessHandle> servers;
    private final Path disk;
    private final long freeBefore;
    /**
     * Processes that were seen before. The first sample of a process is not counted, since it may be a copy of its
     * parent that is about to start another program.
     */
    private final Set<Long> seen = new HashSet<>();

    private final Map<Long, Double> cpu = new HashMap<>();
    private final double cpuBefore;
    private long peak;
    private long leastFree;

    private MeasuredProcess(List<ProcessHandle> servers, Path disk, long freeBefore) {
        this.servers = servers;
        this.disk = disk;
        this.freeBefore = freeBefore;
        this.leastFree = freeBefore;
        servers.forEach(server -> sample(server.pid()));
        this.cpuBefore = cpuSeconds();
    }

    /**
     * Runs a command. The wall-clock time covers the whole command, unless it prints {@code seconds N}. Lines {@code
     * figure N NAME} are further results. Throws IllegalStateException, with the path of the log, if the command fails.
     */
    static Measurement run(List<String> command, Path disk, Path log) throws IOException, InterruptedException {
        return run(command, List.of(), disk, log);
    }

    /** @param servers running processes that work for the command, and are measured with it */
    static Measurement run(List<String> command, List<ProcessHandle> servers, Path disk, Path log)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(disk.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        MeasuredProcess measured =
                new MeasuredProcess(servers, disk, disk.toFile().getUsableSpace());
        long start = System.nanoTime();
        Process process = builder.start();
        Thread hook = new Thread(() -> end(process));
        Runtime.getRuntime().addShutdownHook(hook);
        while (!process.waitFor(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) {
            measured.sample(process);
        }
        Runtime.getRuntime().removeShutdownHook(hook);
        double wall = (System.nanoTime() - start) / 1e9;
        if (process.exitValue() != 0) {
            throw new IllegalStateException("exit code " + process.exitValue() + " of " + String.join(" ", command)
                    + "; its output is in " + log);
        }
        Map<String, Double> figures = figures(log);
        return measured.result(printedSeconds(log).orElse(wall), figures);
    }

    /** The time that the command measured itself, if it printed one. */
    private static OptionalDouble printedSeconds(Path log) throws IOException {
        try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith(SECONDS))
                    .mapToDouble(line -> Double.parseDouble(line.substring(SECONDS.length())))
                    .findFirst();
        }
    }

    private static Map<String, Double> figures(Path log) throws IOException {
        Map<String, Double> figures = new LinkedHashMap<>();
        try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
            lines.filter(line -> line.startsWith(FIGURE))
                    .map(line -> line.substring(FIGURE.length()).split(" ", 2))
                    .forEach(words -> figures.put(words[1], Double.valueOf(words[0])));
        }
        return figures;
    }

    /** Stops the command when the benchmark is stopped. */
    private static void end(Process process) {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
    }

    private void sample(Process process) {
        try (Stream<ProcessHandle> all =
                Stream.concat(Stream.concat(servers.stream(), Stream.of(process.toHandle())), process.descendants())) {
            peak = Math.max(peak, all.mapToLong(handle -> sample(handle.pid())).sum());
        }
        leastFree = Math.min(leastFree, disk.toFile().getUsableSpace());
    }

    /** The process's resident memory in bytes; 0 at the first sample. */
    private long sample(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            cpu.put(pid, (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_A_SECOND);
            if (seen.add(pid)) {
                return 0;
            }
            return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .sum();
        } catch (IOException e) {
            return 0; // the process has ended; its last sample counts
        }
    }

    private double cpuSeconds() {
        return cpu.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private Measurement result(double wall, Map<String, Double> figures) {
        return new Measurement(wall, cpuSeconds() - cpuBefore, peak, freeBefore - leastFree, 0, figures);
    }
}
