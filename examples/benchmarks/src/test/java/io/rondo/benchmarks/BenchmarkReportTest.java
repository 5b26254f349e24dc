package io.rondo.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes results into copies of the project's pages. */
class BenchmarkReportTest {
    private static final List<Path> ORIGINALS =
            BenchmarkOptions.of(new String[0], Path.of("../..")).pages();
    private static final String MACHINE = "2 cores, 23 GB, JDK 17.0.15";
    private static final String BODY = """
            New work.

            | System | Seconds | Ratio | CPU seconds | Memory | Disk |
            |---|---|---|---|---|---|
            | Rondo | 2.00 (1.00–4.00) | 1.00 | 3.0 | 5 MB | 6.00 GB |
            """;

    @TempDir
    Path directory;

    private final List<Path> pages = new ArrayList<>();

    @BeforeEach
    void copyThePages() throws IOException {
        for (Path original : ORIGINALS) {
            pages.add(Files.copy(original, directory.resolve(original.getFileName())));
        }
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
        String before = Files.readString(pages.get(0));
        int body = before.indexOf("### sort\n\n") + "### sort\n\n".length();

        new BenchmarkReport(pages).put(result("sort", true), MACHINE);

        assertEquals(
                before.substring(0, body) + BODY + before.substring(before.indexOf("\n#", body)),
                Files.readString(pages.get(0)));
        assertEquals(Files.readString(ORIGINALS.get(1)), Files.readString(pages.get(1)));
    }

    @Test
    void aResultGoesToThePageThatHasItsSection() throws IOException {
        new BenchmarkReport(pages).put(result("sort-100m", true), MACHINE);

        assertEquals(Files.readString(ORIGINALS.get(0)), Files.readString(pages.get(0)));
        assertTrue(Files.readString(pages.get(1)).endsWith("## sort-100m\n\n" + BODY));
    }

    @Test
    void everyBenchmarkIsOnExactlyOnePage() throws IOException {
        for (String name : BenchmarkTable.NAMES) {
            assertTrue(new SectionedPage(pages.get(0)).has(name) != new SectionedPage(pages.get(1)).has(name), name);
        }
    }

    @Test
    void anotherMachineAndDifferentResultsAreStated() throws IOException {
        new BenchmarkReport(pages).put(result("sort", false), "8 cores");

        assertTrue(Files.readString(pages.get(0)).contains(BODY + "\n**The results differ.** Measured on 8 cores.\n"));
    }
}
