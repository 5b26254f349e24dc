package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Input;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.formats.AllFormatsTest.Format;
import io.rondo.formats.parquet.Where;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The readers of formats with nested values go on after a value that does not fit, wherever it lies. */
class UnfitValuesTest {
    record Box<T>(T size, String label) {}

    record Stored(String id, List<Box<String>> boxes, Map<String, String> sizes, String last) {}

    record Wanted(Long id, List<Box<Integer>> boxes, Map<Integer, Integer> sizes, String last) {}

    private static final int ROWS = 1100;

    /** The column that is bad in a row, by the row's number. */
    private static final Map<Long, String> BAD =
            Map.of(1L, "id", 3L, "boxes.size", 1024L, "sizes", 1025L, "id", 1100L, "sizes");

    @ParameterizedTest
    @EnumSource(names = {"JSON", "AVRO", "PARQUET"})
    void theOtherRowsAreWhole(Format format) throws Exception {
        assertEquals(good(), read(format, format.input(Wanted.class)));
    }

    @Test
    void aConditionDoesNotHideBadValuesInItsColumn() throws Exception {
        assertEquals(good(), read(Format.PARQUET, Parquet.rows("in", Wanted.class, Where.isNotNull("id"))));
    }

    private static List<Wanted> good() {
        return IntStream.rangeClosed(1, ROWS)
                .filter(row -> !BAD.containsKey((long) row))
                .mapToObj(row -> new Wanted(7L, List.of(new Box<>(row, "a"), new Box<>(0, "b")), Map.of(1, 2), "z"))
                .toList();
    }

    private static List<Wanted> read(Format format, Input<Long, Wanted> input) throws Exception {
        List<Stored> stored = IntStream.rangeClosed(1, ROWS)
                .mapToObj(row -> new Stored(
                        row == 1 || row == 1025 ? "x" : "7",
                        List.of(new Box<>(row == 3 ? "x" : Integer.toString(row), "a"), new Box<>("0", "b")),
                        Map.of(row == 1024 ? "x" : "1", row == 1100 ? "x" : "2"),
                        "z"))
                .toList();
        MemoryFile file = MemoryFile.of(format.output(), Stored.class, stored);
        List<Wanted> rows = new ArrayList<>();
        Map<Long, String> rejects = new TreeMap<>();
        try (var reader = input.format().open(file, file.slice(0, file.bytes.length))) {
            ((RejectingReader) reader).setAside((key, line, text, column, reason) -> rejects.put(line, column));
            while (reader.next()) {
                rows.add(reader.value());
            }
        }
        assertEquals(BAD, rejects);
        return rows;
    }
}
