package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Keeps each run on disk as soon as it has ended: a file for each row and system, with a line for each run, and one with
 * the row's expected result. Files of earlier commands count only when resuming, and are otherwise replaced one by one.
 */
final class KeptRuns {
    private static final String EXPECTED = "expected";
    private static final int FIRST_FIGURE = 6;

    /** @param right whether its result was the expected one */
    record Run(Measurement measurement, boolean right) {}

    private final Path directory;
    private final boolean resume;
    private final Set<Path> written = new HashSet<>();

    KeptRuns(Path directory, boolean resume) {
        this.directory = directory;
        this.resume = resume;
    }

    List<Run> of(BenchmarkRow row, String system) throws IOException {
        return read(file(row, system)).stream().map(KeptRuns::parse).toList();
    }

    void add(BenchmarkRow row, String system, Run run) throws IOException {
        Path file = file(row, system);
        List<String> lines = new ArrayList<>(read(file));
        lines.add(format(run));
        write(file, lines);
    }

    /** Returns the summary of the row's first result, which is {@code summary} if there was none yet. */
    List<String> expected(BenchmarkRow row, List<String> summary) throws IOException {
        Path file = file(row, EXPECTED);
        if (read(file).isEmpty()) {
            write(file, summary);
        }
        return read(file);
    }

    private Path file(BenchmarkRow row, String name) {
        return directory.resolve(row.name() + "-" + name.replaceAll("\\W+", "-"));
    }

    private List<String> read(Path file) throws IOException {
        return (resume || written.contains(file)) && Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private void write(Path file, List<String> lines) throws IOException {
        Path begun = Files.write(Files.createDirectories(directory).resolve(".begun"), lines);
        Files.move(begun, file, StandardCopyOption.ATOMIC_MOVE);
        written.add(file);
    }

    private static String format(Run run) {
        Measurement one = run.measurement();
        StringJoiner line = new StringJoiner("\t");
        List.of(
                        run.right(),
                        one.wallSeconds(),
                        one.cpuSeconds(),
                        one.peakBytes(),
                        one.scratchBytes(),
                        one.outputBytes())
                .forEach(field -> line.add(field.toString()));
        one.figures().forEach((name, value) -> line.add(name).add(value.toString()));
        return line.toString();
    }

    private static Run parse(String line) {
        String[] fields = line.split("\t");
        Map<String, Double> figures = new LinkedHashMap<>();
        for (int i = FIRST_FIGURE; i < fields.length; i += 2) {
            figures.put(fields[i], Double.valueOf(fields[i + 1]));
        }
        Measurement measurement = new Measurement(
                Double.parseDouble(fields[1]),
                Double.parseDouble(fields[2]),
                Long.parseLong(fields[3]),
                Long.parseLong(fields[4]),
                Long.parseLong(fields[5]),
                figures);
        return new Run(measurement, Boolean.parseBoolean(fields[0]));
    }
}
