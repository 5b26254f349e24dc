package io.rondo.tests.faults;

import io.rondo.tests.faults.FaultRun.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the matrix and its results as a table. */
final class MatrixReport {
    private MatrixReport() {}

    /** Publishes the results of a matrix, with its row of the summary. */
    static void publish(String experiment, List<Result> results, String report) {
        long passed = results.stream().filter(Result::right).count();
        FaultsPage.publish(experiment, results.size() + " cases", passed + " passed", report);
    }

    static String of(List<MatrixRow> rows, List<Result> results) {
        long looks = results.stream().mapToLong(Result::looks).sum();
        StringBuilder text = new StringBuilder(String.format(Locale.ROOT, """
                # Crash points of the commit

                A case combines a fault point, a fault and the location of the job's outputs (the store, `file:`, `hdfs:` or all
                three). The daemons are threads of one JVM with their own connections, on a real ZooKeeper, which expires a dead
                daemon's session at once. `KilledProcessesTest` covers whole processes.

                - **Killed:** the daemon dies at the fault point. Its successor is killed too, right after recovery.
                - **Paused:** the daemon stalls until a successor has taken over and died during recovery, and then resumes.
                - **Reply lost:** the request is executed but its reply is dropped, twice in a row.

                A case passes if the job ends as expected, its outputs match its decision, a concurrent reader never sees a
                partial output, no finished task runs again, and no hidden file, reservation or chunk is left behind. The reader
                checked the outputs %,d times.

                | Row | Failure | Required outcome | Killed | Paused | Reply lost | Separate tests |
                |---|---|---|---|---|---|---|
                """, looks));
        for (MatrixRow row : rows) {
            List<String> cells = new ArrayList<>(List.of(row.id(), row.where(), row.outcome()));
            for (FaultCase.Fault fault : FaultCase.Fault.values()) {
                cells.add(count(results, row, fault));
            }
            List<String> others = new ArrayList<>();
            row.elsewhere().forEach(test -> others.add("`" + test.replace("#", ".") + "`"));
            if (!row.remark().isEmpty()) {
                others.add(row.remark());
            }
            cells.add(String.join("; ", others));
            text.append("| ").append(String.join(" | ", cells)).append(" |\n");
        }
        List<Result> wrong = results.stream().filter(result -> !result.right()).toList();
        if (!wrong.isEmpty()) {
            text.append("\nFailed:\n\n");
            wrong.forEach(result -> text.append("- ")
                    .append(result.what())
                    .append(": ")
                    .append(String.join("; ", result.violations()))
                    .append('\n'));
        }
        return text.toString();
    }

    static String count(List<Result> results, MatrixRow row, FaultCase.Fault fault) {
        List<Result> of = results.stream()
                .filter(result ->
                        result.what().row().equals(row.id()) && result.what().fault() == fault)
                .toList();
        long right = of.stream().filter(Result::right).count();
        return of.isEmpty() ? "" : right + " of " + of.size();
    }
}
