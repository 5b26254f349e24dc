package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Output;
import io.rondo.formats.file.RowOutput;
import io.rondo.formats.parquet.ParquetEncoding;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.row.Column;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ParquetTest {
    record Reading(int day, Double celsius, String station) {}

    private static final Output<Object, Record> SMALL_GROUPS =
            new Output<>("out", new RowOutput(new ParquetEncoding("none", 1)));

    @Test
    void otherColumnsAndRowGroupsAreNotFetched() throws IOException {
        record Day(int day) {}
        List<Reading> rows = IntStream.range(0, 2000)
                .mapToObj(i -> new Reading(i, 0.0, i + "x".repeat(3000)))
                .toList();
        var file = MemoryFile.of(SMALL_GROUPS, Reading.class, rows);
        assertEquals(2000, file.rows(Parquet.rows("in", Day.class)).size());
        assertEquals(
                rows.subList(100, 121), file.rows(Parquet.rows("in", Reading.class, Where.between("day", 100, 120))));
        assertTrue(file.bytesRead < file.bytes.length / 20, file.bytesRead + " of " + file.bytes.length);
    }

    @Test
    void conditionsGiveWhatAFilterGives() throws IOException {
        List<Double> values = Arrays.asList(null, -1.0, -0.0, 0.0, Double.NaN, 2.0);
        List<String> stations = Arrays.asList("10", "9", "ë", "\uFFFD", "😀", null);
        List<Reading> rows = IntStream.range(0, 240)
                .mapToObj(i -> new Reading(i - 99, values.get(i / 40), stations.get(i / 40)))
                .toList();
        var file = MemoryFile.of(SMALL_GROUPS, Reading.class, rows);
        Map<Where, Predicate<Reading>> conditions = new LinkedHashMap<>();
        IntStream.range(-5, 15).forEach(day -> {
            conditions.put(Where.lessThan("day", day), row -> row.day < day);
            conditions.put(Where.atLeast("day", day), row -> row.day >= day);
            conditions.put(Where.in("day", List.of(day, 77)), row -> row.day == day || row.day == 77);
        });
        conditions.put(Where.equalTo("celsius", 0), row -> row.celsius != null && row.celsius == 0);
        conditions.put(Where.notEqualTo("celsius", 0), row -> row.celsius != null && Math.abs(row.celsius) > 0);
        conditions.put(Where.greaterThan("station", "\uFFFD"), row -> "😀".equals(row.station));
        conditions.put(Where.isNotNull("station"), row -> row.station != null);
        conditions.put(
                Where.isNull("celsius").or(Where.equalTo("station", "ë")),
                row -> row.celsius == null || "ë".equals(row.station));
        for (var condition : conditions.entrySet()) {
            assertEquals(
                    rows.stream().filter(condition.getValue()).toList(),
                    file.rows(Parquet.rows("in", Reading.class, condition.getKey())),
                    condition.getKey().toString());
        }
    }

    @Test
    void statisticsInAnotherOrderSkipNothing() throws IOException {
        record Swapped(String day, int station) {}
        var file = MemoryFile.of(
                SMALL_GROUPS,
                Reading.class,
                List.of(new Reading(1, 0.0, "1"), new Reading(9, 0.0, "100"), new Reading(10, 0.0, "2")));
        assertEquals(
                List.of(new Swapped("9", 100)),
                file.rows(Parquet.rows(
                        "in", Swapped.class, Where.equalTo("day", "9").and(Where.equalTo("station", 100)))));
    }

    @Test
    void conditionsThatDoNotFitAreRefused() {
        assertThrows(IllegalPlan.class, () -> Parquet.rows("in", Reading.class, Where.equalTo("night", 1)));
        assertThrows(IllegalPlan.class, () -> Parquet.rows("in", Reading.class, Where.atLeast("day", 1.5)));
    }

    @Test
    void aRecordMayWantNoColumnOfAFile() throws IOException {
        record Newer(@Column(optional = true) String wind) {}
        assertEquals(
                List.of(new Newer(null)),
                MemoryFile.of(SMALL_GROUPS, Reading.class, List.of(new Reading(1, 0.0, "")))
                        .rows(Parquet.rows("in", Newer.class)));
    }

    @Test
    void aConditionMayNameAColumnOfTheDirectory() throws IOException {
        record Dated(int year, int day) {}
        var file = new MemoryFile(
                "year=2024/part", MemoryFile.of(SMALL_GROUPS, Reading.class, List.of(new Reading(1, 0.0, ""))).bytes);
        assertEquals(
                List.of(new Dated(2024, 1)), file.rows(Parquet.rows("in", Dated.class, Where.equalTo("year", 2024))));
        assertEquals(List.of(), file.rows(Parquet.rows("in", Dated.class, Where.in("year", List.of(2023, 2025)))));
    }
}
