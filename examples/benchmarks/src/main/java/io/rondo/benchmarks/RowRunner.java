package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs a row: all contenders in turn, several times, so that changes of the machine's speed affect all alike. */
final class RowRunner {
    private final Path directory;
    private final int runs;
    private final int peerRuns;
    private final KeptRuns kept;

    /**
     * @param directory for results and for the commands' working files; its disk is measured
     * @param peerRuns number of runs of slow contenders
     */
    RowRunner(Path directory, int runs, int peerRuns, KeptRuns kept) {
        this.directory = directory;
        this.runs = runs;
        this.peerRuns = peerRuns;
        this.kept = kept;
    }

    /** Makes the runs that are not kept already. */
    void run(BenchmarkRow row) throws IOException, InterruptedException {
        for (int run = 0; run < runs; run++) {
            for (Contender contender : row.contenders()) {
                boolean wanted = !contender.slow() || run < peerRuns;
                if (wanted && kept.of(row, contender.system()).size() <= run) {
                    kept.add(row, contender.system(), runOnce(row, contender));
                }
            }
        }
    }

    /** The kept runs of the row. Systems without any are left out. */
    RowResult result(BenchmarkRow row) throws IOException {
        Map<String, List<Measurement>> measured = new LinkedHashMap<>();
        boolean same = true;
        for (Contender contender : row.contenders()) {
            List<KeptRuns.Run> all = kept.of(row, contender.system());
            if (!all.isEmpty()) {
                measured.put(
                        contender.system(),
                        all.stream().map(KeptRuns.Run::measurement).toList());
                same &= all.stream().allMatch(KeptRuns.Run::right);
            }
        }
        return new RowResult(row, measured, same);
    }

    private KeptRuns.Run runOnce(BenchmarkRow row, Contender contender) throws IOException, InterruptedException {
        String name = row.name() + "-" + contender.system().replaceAll("\\W+", "-");
        remove(contender.output());
        try {
            Measurement one = MeasuredProcess.run(
                    contender.command(), contender.servers(), directory, directory.resolve("log-" + name));
            System.err.printf("%s, %s: %.2f s%n", row.name(), contender.system(), one.wallSeconds());
            List<String> summary = row.comparison().summarize(contender.output());
            boolean right = !summary.isEmpty() && row.comparison().same(kept.expected(row, summary), summary);
            if (!right) {
                Path found = Files.write(directory.resolve("differing-" + name), summary);
                System.err.println(
                        summary.isEmpty()
                                ? "  the result is empty or out of order"
                                : "  the result differs from the row's first; see " + found);
            }
            return new KeptRuns.Run(one.withOutputBytes(size(contender.output())), right);
        } finally {
            remove(contender.output());
        }
    }

    private static long size(Path output) throws IOException {
        return ResultDigest.parts(output).stream()
                .mapToLong(part -> part.toFile().length())
                .sum();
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
