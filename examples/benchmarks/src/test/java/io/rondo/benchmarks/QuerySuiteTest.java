package io.rondo.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the answers to queries, and reports their times. */
class QuerySuiteTest {
    private static boolean same(int limit, String expected, String actual) {
        return new AnswerComparison(List.of("total"), limit)
                .same(List.of(("name,total " + expected).split(" ")), List.of(("name,total " + actual).split(" ")));
    }

    @Test
    void doublesHaveAToleranceAndIntegersHaveNone() {
        assertTrue(same(9, "a,1.5E7 b,3", "\"a\",15000000.000001 b,3.00"));
        assertFalse(same(9, "a,1.5E7", "a,15000000.1"));
        assertFalse(same(9, "a,10000000000", "a,10000000001"));
        assertFalse(same(9, "a,1", "b,1"));
        assertFalse(same(9, "a,2 b,1", "a,2"));
    }

    @Test
    void onlyRowsWithEqualKeysMayChangePlaces() {
        assertTrue(same(9, "a,2 b,2 c,1", "b,2 a,2 c,1"));
        assertFalse(same(9, "a,2 b,2 c,1", "a,2 c,1 b,2"));
        assertFalse(same(9, "a,2 b,2 c,1", "a,2 a,2 c,1"));
    }

    @Test
    void aLimitMayKeepAnyOfTheRowsThatTieForTheLastPlaces() {
        assertTrue(same(3, "a,2 b,1 c,1", "a,2 d,1 b,1"));
        assertFalse(same(4, "a,2 b,1 c,1", "a,2 d,1 b,1"));
        assertFalse(same(3, "a,2 b,1 c,1", "d,2 b,1 c,1"));
        assertFalse(same(3, "a,2 b,1 c,1", "a,2 b,1 c,0"));
    }

    @Test
    void anAnswerHasOneHeaderHoweverManyPartsItHas(@TempDir Path output) throws IOException {
        Files.writeString(output.resolve("part-0"), "");
        Files.writeString(output.resolve("part-1"), "n\n1\n");
        Files.writeString(output.resolve("part-2"), "n\n2\n");
        assertEquals(List.of("n", "1", "2"), new AnswerComparison(List.of(), 9).summarize(output));
    }

    @Test
    void tablesOrderAndLimitAreTakenFromTheSql() throws IOException {
        TpchQuery third = TpchQuery.of(3, 1);
        assertEquals(List.of("customer", "orders", "lineitem"), third.tables());
        assertEquals(new AnswerComparison(List.of("revenue", "o_orderdate"), 10), third.comparison());
        assertEquals(List.of(), TpchQuery.of(6, 1).comparison().sortKeys());
        assertTrue(TpchQuery.of(11, 10).sql().contains("ps_availqty) / 100000 "));
    }

    @Test
    void ratiosCoverOnlyTheQueriesThatBothSystemsRan() {
        SuiteResult result = new SuiteResult();
        result.add(1, times(true, 2, 1, 20));
        result.add(6, times(false, 4, 1));

        assertEquals("""
                | Query, seconds | A | B | C |
                |---|---|---|---|
                | 1 | 2.00 | 1.00 | 20.00 |
                | 6 | 4.00 | 1.00 |  |
                | **Sum** | 6.00 | 2.00 | 20.00 (1 of them) |
                | Time ÷ A's |  | 0.33 | 10.00 |
                | Lowest ratio |  | 0.25 (query 6) | 10.00 (query 1) |
                | Most memory | 4 MB | 1 MB | 20 MB |
                """, result.table());
        assertEquals(Map.of("A", 6.0, "B", 2.0), result.sums(2));
        assertEquals(List.of(6), result.differing());
    }

    private static RowResult times(boolean same, long... seconds) {
        Map<String, List<Measurement>> runs = new LinkedHashMap<>();
        for (int i = 0; i < seconds.length; i++) {
            Measurement run = new Measurement((double) seconds[i], 0, seconds[i] * 1_000_000, 0, 0, Map.of());
            runs.put(Character.toString('A' + i), List.of(run));
        }
        return new RowResult(new BenchmarkRow("row", "Work.", false, List.of()), runs, same);
    }
}
