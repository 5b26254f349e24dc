package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Another checkout of Rondo, which runs each of Rondo's commands too. */
record Baseline(Path root, Path other) {
    /** A checkout builds itself at its first command, which must not be a measured one. */
    void build(Path directory) throws IOException, InterruptedException {
        for (String command : List.of("bin/submit", "bin/benchmark")) {
            MeasuredProcess.run(
                    List.of(other.resolve(command).toString(), "--help"), directory, directory.resolve("log-baseline"));
        }
    }

    /** Each command of the other checkout follows its twin. A client of a standing cluster has none. */
    BenchmarkRow addTo(BenchmarkRow row) {
        List<Contender> all = new ArrayList<>();
        for (Contender own : row.contenders()) {
            all.add(own);
            if (own.system().startsWith("Rondo") && !own.command().contains("--cluster")) {
                List<String> command = own.command().stream().map(this::inOther).toList();
                all.add(new Contender(
                        own.system() + ", " + other.getFileName(), own.slow(), command, own.output(), own.servers()));
            }
        }
        return new BenchmarkRow(row.name(), row.work(), row.comparison(), all);
    }

    QuerySuite addTo(QuerySuite suite) {
        SortedMap<Integer, List<BenchmarkRow>> queries = new TreeMap<>(suite.queries());
        queries.replaceAll((number, rows) -> rows.stream().map(this::addTo).toList());
        return new QuerySuite(suite.name(), suite.work(), queries);
    }

    /** Commands name the checkout itself, or one of its scripts. Its other files, such as a peer's jars, are inputs. */
    private String inOther(String word) {
        return word.equals(root.toString()) || word.startsWith(root.resolve("bin") + "/")
                ? other + word.substring(root.toString().length())
                : word;
    }
}
