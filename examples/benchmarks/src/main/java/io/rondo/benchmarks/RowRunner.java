package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs a row: all contenders in turn, several times, so that changes of the machine's speed affect all alike. */
final class RowRunner {
    private final Path directory;
    private final int runs;
    private final int peerRuns;

    /**
     * @param directory for results and for the commands' working files; its disk is measured
     * @param peerRuns number of runs of slow contenders
     */
    RowRunner(Path directory, int runs, int peerRuns) {
        this.directory = directory;
        this.runs = runs;
        this.peerRuns = peerRuns;
    }

    RowResult run(BenchmarkRow row) throws IOException, InterruptedException {
        Map<String, List<Measurement>> measured = new LinkedHashMap<>();
        row.contenders().forEach(contender -> measured.put(contender.system(), new ArrayList<>()));
        ResultDigest expected = null;
        boolean same = true;
        for (int run = 0; run < runs; run++) {
            for (Contender contender : row.contenders()) {
                if (contender.slow() && run >= peerRuns) {
                    continue;
                }
                remove(contender.output());
                Path log = directory.resolve(
                        "log-" + row.name() + "-" + contender.system().replaceAll("\\W+", "-"));
                try {
                    Measurement one = MeasuredProcess.run(contender.command(), directory, log);
                    measured.get(contender.system()).add(one);
                    System.err.printf("%s, %s: %.2f s%n", row.name(), contender.system(), one.wallSeconds());
                    ResultDigest result = row.rounded()
                            ? ResultDigest.rounded(contender.output())
                            : ResultDigest.of(contender.output(), row.ordered());
                    expected = expected == null ? result : expected;
                    boolean right = result.equals(expected) && result.ordered() && result.lines() > 0;
                    if (!right) {
                        System.err.println("  the result differs: " + result + ", not " + expected);
                    }
                    same &= right;
                } finally {
                    remove(contender.output());
                }
            }
        }
        return new RowResult(row, measured, same);
    }

    /** Deletes a file or a directory tree, if it exists. */
    static void remove(Path output) throws IOException {
        if (!Files.exists(output)) {
            return;
        }
        try (Stream<Path> all = Files.walk(output)) {
            for (Path path : all.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(path);
            }
        }
    }
}
