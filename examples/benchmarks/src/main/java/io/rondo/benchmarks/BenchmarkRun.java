package io.rondo.benchmarks;

import io.rondo.base.text.JsonObject;
import io.rondo.benchmarks.cluster.StandingCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the rows of one command, and reports each as soon as it is measured. */
final class BenchmarkRun {
    private final BenchmarkOptions options;
    private final String machine;
    private final List<JsonObject> documents;
    private final SystemCommands systems;
    private final BenchmarkTable table;
    private final TpchTable tpch;
    private final Optional<Baseline> baseline;
    private final RowRunner runner;
    private final BenchmarkReport report;
    private final Headlines headlines = new Headlines();
    private boolean right = true;

    /** @param documents gets every row's runs, for {@code --json} */
    BenchmarkRun(BenchmarkOptions options, Path root, String machine, List<JsonObject> documents) {
        Path directory = options.directory();
        this.systems = new SystemCommands(root, directory);
        KeptRuns kept = new KeptRuns(directory.resolve("runs-" + TpchInputs.text(options.scale())), options.resume());
        this.options = options;
        this.machine = machine;
        this.baseline = options.baseline().map(other -> new Baseline(root, other));
        this.documents = documents;
        this.tpch = new TpchTable(directory, systems, options.scale());
        this.table = new BenchmarkTable(options, systems, tpch);
        this.runner = new RowRunner(directory, options.runs(), options.peerRuns(), kept);
        this.report = new BenchmarkReport(options.page(), options.scale());
    }

    /** Returns whether all rows ran and all results were equal. A row that fails does not stop the others. */
    boolean run() throws IOException, InterruptedException {
        Files.createDirectories(options.directory());
        if (baseline.isPresent()) {
            baseline.get().build(options.directory());
        }
        for (String name : options.rows()) {
            try {
                if (TpchTable.SUITES.contains(name) || ShapeTable.SUITES.contains(name)) {
                    runSuite(name);
                } else if (PostgresLoad.NAMES.contains(name)) {
                    try (PostgresLoad server = new PostgresLoad()) {
                        runRow(server.row(name, options, systems));
                    }
                } else if (name.equals(LakeUpsert.NAME)) {
                    runRow(new LakeUpsert(options, systems).row());
                } else {
                    runRow(table.row(name));
                }
            } catch (PeerProgram.Missing e) {
                System.err.println("The row " + name + " is left out: " + e.getMessage());
            } catch (IllegalStateException e) {
                failed(name, e);
            }
        }
        System.out.print(headlines.table());
        return right;
    }

    private void runRow(BenchmarkRow own) throws IOException, InterruptedException {
        BenchmarkRow row = baseline.map(other -> other.addTo(own)).orElse(own);
        runner.run(options.select(row));
        RowResult result = runner.result(row);
        System.out.println("## " + row.name() + "\n\n" + BenchmarkReport.section(result, Optional.of(machine)));
        report.put(result, machine);
        headlines.add(result);
        record(result);
    }

    private void runSuite(String name) throws IOException, InterruptedException {
        try (StandingCluster cluster = systems.cluster("cluster", "--processes", "--workers", "2");
                StandingBucket bucket = new StandingBucket(options.directory().resolve("bucket"))) {
            QuerySuite own = ShapeTable.SUITES.contains(name)
                    ? new ShapeTable(options.directory(), systems, options.scale()).suite(name)
                    : tpch.suite(name, cluster, bucket);
            QuerySuite suite = baseline.map(other -> other.addTo(own)).orElse(own);
            for (int query : options.queries()) {
                for (BenchmarkRow row : suite.queries().getOrDefault(query, List.of())) {
                    try {
                        runner.run(options.select(row));
                    } catch (IllegalStateException e) {
                        failed(row.name(), e);
                    }
                    record(runner.result(row));
                    report.put(suite, result(suite), machine);
                }
            }
            SuiteResult result = result(suite);
            if (!result.isEmpty()) {
                System.out.println(
                        "## " + name + "\n\n" + BenchmarkReport.section(suite, result, Optional.of(machine)));
                headlines.add(suite, result);
            }
        }
    }

    private SuiteResult result(QuerySuite suite) throws IOException {
        SuiteResult result = new SuiteResult();
        for (Map.Entry<Integer, List<BenchmarkRow>> query : suite.queries().entrySet()) {
            for (BenchmarkRow row : query.getValue()) {
                result.add(query.getKey(), runner.result(row));
            }
        }
        return result;
    }

    private void record(RowResult result) {
        documents.add(result.document());
        right &= result.same();
    }

    private void failed(String name, IllegalStateException failure) {
        System.err.println("The row " + name + " failed: " + failure.getMessage());
        right = false;
    }
}
