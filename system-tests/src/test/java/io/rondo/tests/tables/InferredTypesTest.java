package io.rondo.tests.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Rows;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A type that no person has chosen changes no value, within the sample or after it. */
class InferredTypesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Double        | 1.5                       | $12.50
            Double        | 1.5                       | 7.25-
            Long          | 12                        | NA
            Long          | 12                        | 1,234
            Double        | 1.5                       | #N/A
            Long          | 12                        | 1234567890123456789012345
            Double        | 1.5                       | 0.1234567890123456789012
            Boolean       | TRUE                      | yes
            LocalDate     | 2024-01-31                | None
            LocalDate     | 2024-01-31                | 2024-01-31T00:00:00+02:00
            Instant       | 2024-01-31 10:00:00+00:00 | 2024-01-31 10:00:00+02:00
            Instant       | 2024-01-31T10:00:00Z      | 2024-01-31T10:00:00
            LocalDateTime | 2024-01-31 10:00:00       | 2024-01-31 10:00:00-05
            LocalDateTime | 2024-01-31 10:00:00.1000000 | 2024-01-31 10:00:00.1234567
            LocalTime     | 10:30                     | 2:10
            """)
    void aValueThatWouldChangeStaysTextOrIsRefused(String type, String usual, String other) throws Exception {
        assertKept(type, usual, other);
        assertEquals(String.class, describe(100).schema().typeOf("v"));
    }

    @Test
    void aDoubleRoundsNoAmount() throws Exception {
        assertKept("Double", "0.10000000000000001", "99999999999999.99");
    }

    @Test
    void storedNanosecondsAreNotCut() {
        Schema schema = Shapes.lossless(Schema.EMPTY.with("at", Instant.class), type -> true);
        var type = RowType.of(schema.rowClass()).scalars("a test").get(0);
        assertEquals(Instant.EPOCH.plusNanos(1000), type.convert(Instant.EPOCH.plusNanos(1000)));
        assertThrows(BadValue.class, () -> type.convert(Instant.EPOCH.plusNanos(1)));
    }

    @Test
    void aRoundNumberOfASheetIsWhole() {
        Schema schema = Shapes.lossless(Schema.EMPTY.with("n", Long.class), type -> true);
        assertEquals(
                120L, RowType.of(schema.rowClass()).scalars("a test").get(0).convert(new BigDecimal("1.2E+2")));
    }

    private void assertKept(String type, String usual, String other) throws Exception {
        Files.writeString(
                directory.resolve("in.csv"), "id\tv\n" + ("1\t" + usual + "\n").repeat(3) + "2\t" + other + "\n");
        assertEquals(other, lastValue(describe(100)).toString());
        Table early = describe(2);
        assertEquals(type, early.schema().typeOf("v").getSimpleName());
        String message = assertThrows(IOException.class, () -> lastValue(early)).getMessage();
        assertTrue(message.contains(other + "\" cannot be read") && !message.contains("@"), message);
    }

    private Table describe(int sample) throws IOException {
        Table table = FileTable.describe(
                directory.resolve("in.csv").toString(),
                Optional.empty(),
                OptionalInt.of(sample),
                "",
                Map.of(),
                note -> {});
        return Table.decode(Table.encode(List.of(table))).get(0);
    }

    private Object lastValue(Table table) throws Exception {
        Path file = directory.resolve("in.csv");
        var slice = new FileSlice(file.toUri().toString(), "", 0, Files.size(file), Files.size(file), List.of());
        Object last = null;
        try (var reader = Rows.input("in", table).format().open(new LocalStorage().open(slice), slice)) {
            while (reader.next()) {
                last = reader.value().get("v");
            }
        }
        return last;
    }
}
