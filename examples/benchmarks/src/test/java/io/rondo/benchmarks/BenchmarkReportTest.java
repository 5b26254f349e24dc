package io.rondo.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes results into a copy of the project's page. */
class BenchmarkReportTest {
    private static final Path ORIGINAL =
            BenchmarkOptions.of(new String[0], Path.of("../..")).page().orElseThrow();
    private static final String MACHINE = "2 cores, 23 GB, JDK 17.0.15";
    private static final String BODY = """
            New work.

            | System | Seconds | Ratio | CPU seconds | Memory | Disk |
            |---|---|---|---|---|---|
            | Rondo | 2.00 (1.00–4.00) | 1.00 | 3.0 | 5 MB | 6.00 GB |
            """;

    @TempDir
    Path directory;

    private Path page;

    @BeforeEach
    void copyThePage() throws IOException {
        page = Files.copy(ORIGINAL, directory.resolve(ORIGINAL.getFileName()));
    }

    private RowResult result(String name, boolean same) {
        Contender rondo = new Contender("Rondo", false, List.of("true"), directory);
        return new RowResult(
                new BenchmarkRow(name, "New work.", false, List.of(rondo)),
                Map.of("Rondo", List.of(run(1), run(4), run(2))),
                same);
    }

    private static Measurement run(double seconds) {
        return new Measurement(seconds, 3, 5_000_000, 6_000_000_000L, 0, Map.of());
    }

    @Test
    void aResultReplacesItsSectionAndNothingElse() throws IOException {
        String before = Files.readString(page);
        int body = before.indexOf("### sort\n\n") + "### sort\n\n".length();

        new BenchmarkReport(Optional.of(page)).put(result("sort", true), MACHINE);

        assertEquals(
                before.substring(0, body) + BODY + before.substring(before.indexOf("\n#", body)),
                Files.readString(page));
    }

    private static RowResult doubling(String name, String... systems) {
        Map<String, List<Measurement>> runs = new LinkedHashMap<>();
        for (String system : systems) {
            runs.put(system, List.of(run(Math.pow(2, runs.size()))));
        }
        return new RowResult(new BenchmarkRow(name, "New work.", false, List.of()), runs, true);
    }

    @Test
    void aVariantHasOnlyRatiosAndMeetsAPeerOnTheSameInput() throws IOException {
        new BenchmarkReport(Optional.of(page))
                .put(doubling("files", "Rondo", "DuckDB", "Rondo, many", "DuckDB, many"), MACHINE);

        assertTrue(Files.readString(page).contains("""
                | Comparison | Time | Memory |
                |---|---|---|
                | Rondo, many ÷ Rondo | 4.00 | 1.00 |
                | Rondo, many ÷ DuckDB, many | 0.50 | 1.00 |

                Runs: 1.
                """));
    }

    @Test
    void aHeadlineIsThePeersQuickestTimeAsAMultipleOfRondos() {
        Headlines headlines = new Headlines();
        headlines.add(doubling(
                "hadoop-wordcount",
                "Rondo",
                "Hadoop local",
                "Hadoop yarn",
                "DuckDB",
                "ClickHouse",
                "Parallel streams"));

        assertTrue(headlines.table().endsWith("#hadoop-wordcount) | 2.0 |  | 8.0 | 16 | 32 |\n"), headlines.table());
    }

    @Test
    void everyBenchmarkHasExactlyOneSection() throws IOException {
        List<String> lines = Files.readAllLines(page);
        for (String name : BenchmarkTable.NAMES) {
            assertEquals(1, Collections.frequency(lines, "### " + name), name);
        }
        assertEquals(
                BenchmarkTable.NAMES.size(),
                lines.stream().filter(line -> line.startsWith("### ")).count());
    }

    @Test
    void anotherMachineAndDifferentResultsAreStated() throws IOException {
        new BenchmarkReport(Optional.of(page)).put(result("sort", false), "8 cores");

        assertTrue(Files.readString(page).contains(BODY + "\n**The results differ.** Measured on 8 cores.\n"));
    }
}
