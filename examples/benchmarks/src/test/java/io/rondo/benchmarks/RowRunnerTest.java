package io.rondo.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the results of commands. */
class RowRunnerTest {
    @TempDir
    Path directory;

    private Contender shell(String system, String script) {
        Path output = directory.resolve(system);
        return new Contender(
                system,
                system.startsWith("slow"),
                List.of("sh", "-c", script.replace("OUT", output.toString())),
                output);
    }

    private RowResult compare(boolean ordered, Contender... contenders) throws IOException, InterruptedException {
        return run(false, new BenchmarkRow("row", "Work.", ordered, List.of(contenders)));
    }

    private RowResult run(boolean resume, BenchmarkRow row) throws IOException, InterruptedException {
        RowRunner runner = new RowRunner(directory, 2, 1, new KeptRuns(directory.resolve("runs"), resume));
        runner.run(row);
        return runner.result(row);
    }

    @Test
    void aResumedRowMakesOnlyTheMissingRunsAndComparesThemWithTheKeptResult() throws Exception {
        Contender first = shell("first", "echo a >OUT; echo >>OUT.starts; echo 'figure 3 stat, 1/s'");
        assertThrows(IllegalStateException.class, () -> compare(false, first, shell("slow", "exit 1")));

        Contender wrong = shell("slow", "echo b >OUT");
        RowResult result = run(true, new BenchmarkRow("row", "Work.", false, List.of(wrong, first)));

        assertEquals(2, Files.readAllLines(directory.resolve("first.starts")).size());
        assertEquals(2, result.runs().get("first").size());
        assertEquals(3, result.median("first", run -> run.figures().get("stat, 1/s")));
        assertEquals(2, result.median("first", Measurement::outputBytes));
        assertFalse(result.same());
        assertFalse(run(true, new BenchmarkRow("row", "Work.", false, List.of(wrong)))
                .same());
    }

    @Test
    void linesMayBeInAnyPart() throws Exception {
        Contender parts = shell(
                "parts",
                "mkdir OUT; printf 'b\\t1\\na\\t2\\n' >OUT/part-0; printf 'c\\t3\\n' >OUT/part-1; echo >OUT/_SUCCESS");
        assertTrue(compare(false, parts, shell("one", "printf 'a\\t2\\nb\\t1\\nc\\t3\\n' >OUT"))
                .same());
    }

    @Test
    void wrongMissingAndEmptyResultsAreNoticed() throws Exception {
        Contender right = shell("right", "printf 'a\\t2\\nb\\t1\\n' >OUT");
        assertFalse(compare(false, right, shell("wrong", "printf 'a\\t2\\nb\\t2\\n' >OUT"))
                .same());
        assertFalse(
                compare(false, right, shell("short", "printf 'a\\t2\\n' >OUT")).same());
        assertFalse(compare(false, shell("nothing", ": >OUT"), shell("neither", ": >OUT"))
                .same());
    }

    @Test
    void theOrderIsComparedForSortedResults() throws Exception {
        Contender sorted = shell("sorted", "printf 'a\\nb\\nc\\n' >OUT");
        assertTrue(compare(true, sorted).same());
        assertFalse(compare(true, sorted, shell("unsorted", "printf 'b\\na\\nc\\n' >OUT"))
                .same());
    }

    @Test
    void aFailingCommandEndsTheRowAndNamesItsLog() {
        IllegalStateException failure =
                assertThrows(IllegalStateException.class, () -> compare(false, shell("failing", "echo why; exit 3")));
        assertTrue(failure.getMessage().contains("exit code 3"), failure.getMessage());
        assertTrue(Files.exists(directory.resolve("log-row-failing")));
    }

    @Test
    void slowPeersMayRunLessOftenWhichThePageShows() throws Exception {
        RowResult result = compare(false, shell("quick", "echo a >OUT"), shell("slow-one", "echo a >OUT"));
        assertEquals(2, result.runs().get("quick").size());
        assertEquals(1, result.runs().get("slow-one").size());
        String section = BenchmarkReport.section(result, Optional.empty());
        assertTrue(section.matches("(?s).*\\| quick [^\n]*, 2 runs\\).*\\| slow-one [^\n]*\\(1 run\\).*"), section);
    }

    @Test
    void onlyTheMeasuredRowOfThePageIsReplaced() throws Exception {
        Path page = directory.resolve("new/page.md");
        BenchmarkReport report = new BenchmarkReport(Optional.of(page), 1);
        RowResult result = compare(false, shell("some", "echo a >OUT"));
        BenchmarkRow other =
                new BenchmarkRow("other", "More work.", false, result.row().contenders());
        report.put(result, "a machine");
        report.put(new RowResult(other, result.runs(), true), "a machine");
        report.put(result, "another machine");
        String text = Files.readString(page);
        assertEquals(2, text.split("<a id=", -1).length - 1, text);
        assertTrue(text.startsWith("## MapReduce jobs\n\n| Benchmark | System |"), text);
        assertTrue(text.contains("| Disk |\n" + "|---".repeat(7) + "|\n| <a id=\"row\">"), text);
        assertTrue(
                text.contains("another machine") && text.indexOf("a machine") == text.lastIndexOf("a machine"), text);
    }

    @Test
    void figuresOfCommandsAreShownWithTheirRatio() throws Exception {
        RowResult result = compare(
                false,
                shell("quick", "echo a >OUT; echo 'figure 300.0 write, MB/s'; echo 'figure 8 stat, 1/s'"),
                shell("slow", "echo a >OUT; echo 'figure 200.0 write, MB/s'; echo 'figure 16 stat, 1/s'"));
        String section = BenchmarkReport.section(result, Optional.empty());
        assertTrue(section.contains("| Operation | quick | slow | Time ÷ quick's |"), section);
        assertTrue(section.contains("| write, MB/s | 300 (300–300) | 200 (200–200) | 1.50 |"), section);
        assertTrue(section.contains("| stat, 1/s | 8 (8–8) | 16 (16–16) | 0.50 |"), section);
    }
}
