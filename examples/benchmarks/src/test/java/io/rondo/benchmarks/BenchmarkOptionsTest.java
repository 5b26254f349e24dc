package io.rondo.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The options of the benchmark, and the messages for wrong ones. */
class BenchmarkOptionsTest {
    private static final Path ROOT = Path.of("/checkout");

    private static String refusal(String... args) {
        return assertThrows(IllegalArgumentException.class, () -> BenchmarkOptions.of(args, ROOT))
                .getMessage();
    }

    @Test
    void withoutOptionsTheDefaultRowsRunThreeTimes() {
        BenchmarkOptions options = BenchmarkOptions.of(new String[0], ROOT);
        assertEquals(BenchmarkTable.DEFAULTS, options.rows());
        assertEquals(3, options.runs());
        assertEquals(3, options.peerRuns());
        assertEquals(
                1, BenchmarkOptions.of(new String[] {"--peer-runs", "1"}, ROOT).peerRuns());
        assertEquals(
                2,
                BenchmarkOptions.of(new String[] {"--runs", "2", "--peer-runs", "5"}, ROOT)
                        .peerRuns());
        assertEquals(
                ROOT.resolve("docs/internals/benchmarks.md"), options.page().orElseThrow());
        assertFalse(options.rows().contains("upsert"), "it needs another build");
    }

    @Test
    void wrongOptionsAreRefusedBeforeAnythingRuns() {
        assertTrue(refusal("--runs", "0").contains("--runs is 0"));
        assertTrue(refusal("--runs", "1.5").contains("--runs is 1.5"));
        assertTrue(refusal("--runs", "x").contains("--runs is x"));
        assertTrue(refusal("--peer-runs", "0").contains("--peer-runs is 0"));
        assertTrue(refusal("--scale", "0").contains("--scale is 0"));
        assertTrue(refusal("--scale", "NaN").contains("--scale is NaN"));
        assertTrue(refusal("--text", "/no/such/text").contains("/no/such/text"));
        assertTrue(refusal("sort", "sorted").contains("no row sorted"));
        assertTrue(refusal("--queries", "1,23").contains("--queries is 1,23"));
        assertTrue(refusal("--queries", "1,").contains("--queries is 1,"));
        assertTrue(refusal("--baseline", "/no/such/checkout").contains("/no/such/checkout"));
        assertTrue(refusal("--fast").contains("--fast"));
    }

    @Test
    void onlySystemsOfTheRowCanBeSelected() {
        Contender rondo = new Contender("Rondo", false, List.of("true"), Path.of("out"));
        Contender other = new Contender("Other", false, List.of("true"), Path.of("out"));
        BenchmarkRow row = new BenchmarkRow("row", "Work.", false, List.of(rondo, other));
        BenchmarkOptions one = BenchmarkOptions.of(new String[] {"--only", "Ron"}, ROOT);
        assertEquals(List.of(rondo), one.select(row).contenders());
        BenchmarkOptions both = BenchmarkOptions.of(new String[] {"--only", "Oth", "--only", "Ron"}, ROOT);
        assertEquals(row.contenders(), both.select(row).contenders());
        BenchmarkOptions none = BenchmarkOptions.of(new String[] {"--only", "Nobody"}, ROOT);
        String message = assertThrows(IllegalArgumentException.class, () -> none.select(row))
                .getMessage();
        assertTrue(message.contains("Nobody") && message.contains("Rondo, Other"), message);
    }
}
