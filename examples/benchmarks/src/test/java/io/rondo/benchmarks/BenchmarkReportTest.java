package io.rondo.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes results into a copy of the project's page. */
class BenchmarkReportTest {
    private static final Path ORIGINAL =
            BenchmarkOptions.of(new String[0], Path.of("../..")).page().orElseThrow();
    private static final String MACHINE = "2 cores, 23 GB, JDK 17.0.15";
    private static final String FIGURES = " | Rondo | 2.00 (1.00–4.00) | 1.00 | 3.0 | 5 MB | 6.00 GB |\n";

    @TempDir
    Path directory;

    private Path page;
    private BenchmarkReport report;

    @BeforeEach
    void copyThePage() throws IOException {
        page = Files.copy(ORIGINAL, directory.resolve(ORIGINAL.getFileName()));
        Files.writeString(page, Files.readString(page).replaceFirst("Hardware: .*", "Hardware: " + MACHINE + "."));
        report = new BenchmarkReport(Optional.of(page), 1);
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

    private static String start(String name) {
        return "| <a id=\"" + name + "\"></a>`bin/benchmark " + name + "`<br>New work.";
    }

    private String group(String heading) throws IOException {
        String text = Files.readString(page);
        int start = text.indexOf("\n## " + heading + "\n");
        return text.substring(start, text.indexOf("\n## ", start + 1));
    }

    @Test
    void aResultReplacesItsLinesAndNothingElse() throws IOException {
        String before = Files.readString(page);
        int own = before.indexOf("| <a id=\"wordcount\">");

        report.put(result("wordcount", true), MACHINE);

        assertEquals(
                before.substring(0, own)
                        + start("wordcount")
                        + FIGURES
                        + before.substring(before.indexOf("| <a id=", own + 1)),
                Files.readString(page));
    }

    @Test
    void aLineHasItsCommandAndItsTimeAsAMultipleOfRondos() throws IOException {
        new BenchmarkReport(Optional.of(page), 0.25).put(doubling("sort", "Rondo", "Spark"), MACHINE);
        report.put(doubling("small", "Spark", "Hadoop"), MACHINE);

        assertTrue(group("MapReduce jobs").contains("""
                `bin/benchmark --scale 0.25 sort`<br>New work. | Rondo | 1.00 (1 run) | 1.00 | 3.0 | 5 MB | 6.00 GB |
                | | Spark | 2.00 (1 run) | 2.00 | 3.0 | 5 MB | 6.00 GB |
                """));
        assertTrue(group("MapReduce jobs").contains("| | Hadoop | 2.00 (1 run) |  | 3.0 |"), "no ratio without Rondo");
    }

    @Test
    void aBenchmarksFirstFiguresGoToItsGroup() throws IOException {
        SuiteResult queries = new SuiteResult();
        queries.add(1, result("chores-1", true));
        for (int run = 0; run < 2; run++) {
            report.put(result("upsert", true), MACHINE);
            report.put(new QuerySuite("chores", "New work.", new TreeMap<>()), queries, MACHINE);
        }

        assertTrue(group("CSV and loading").contains("|\n" + start("upsert") + FIGURES));
        assertTrue(
                group("Queries on tables").contains("\n\n### chores\n\n`bin/benchmark chores`: New work.\n\n| Query"));
        noBenchmarkHasTwoPlaces();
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
        report.put(doubling("files", "Rondo", "DuckDB", "Rondo, many", "DuckDB, many"), MACHINE);

        assertTrue(group("Variants").contains("""
                | Comparison | Time | Memory |
                |---|---|---|
                | DuckDB ÷ Rondo | 2.00 | 1.00 |
                | Rondo, many ÷ Rondo | 4.00 | 1.00 |
                | DuckDB, many ÷ Rondo, many | 2.00 | 1.00 |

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
    void noBenchmarkHasTwoPlaces() throws IOException {
        String text = Files.readString(page);
        for (String name : BenchmarkTable.NAMES) {
            String place = "(?m)^[|] <a id=\"" + name + "\">|^### " + name + "\n\n`bin/benchmark ";
            assertTrue(text.split(place, -1).length <= 2, name);
        }
        List<String> strayHeadings = text.lines()
                .filter(line -> line.startsWith("### ") && !BenchmarkTable.NAMES.contains(line.substring(4)))
                .toList();
        assertEquals(List.of(), strayHeadings);
    }

    @Test
    void anotherMachineAndDifferentResultsAreStated() throws IOException {
        report.put(result("sort", false), "8 cores");

        assertTrue(Files.readString(page)
                .contains(start("sort") + " **The results differ.** Measured on 8 cores." + FIGURES));
    }
}
