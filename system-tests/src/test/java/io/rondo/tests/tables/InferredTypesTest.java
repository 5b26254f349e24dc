package io.rondo.tests.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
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
import java.time.LocalDate;
import java.util.ArrayList;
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

    private final List<String> notes = new ArrayList<>();
    private String name = "in.csv";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Double        | 1.5                       | $12.50
            Double        | 1.5                       | 7.25-
            Long          | 12                        | NA
            Long          | 12                        | 1,234
            Long          | 12                        | ' '
            Double        | 1.5                       | '\u00a0'
            Boolean       | TRUE                      | '  '
            LocalDate     | 2024-01-31                | ' '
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Long   | 1 500
            Long   | -1\u00a0234\u00a0567
            Long   | 1\u202f500
            Double | 1 500.5
            String | 1 50
            """)
    void spacesThatGroupDigitsMakeNoFraction(String type, String text) throws Exception {
        Files.writeString(directory.resolve(name), "id,v\n1,12\n2," + text + "\n");

        assertEquals(type, describe(100).schema().typeOf("v").getSimpleName());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id,v/1,2 | id,v/1,007       | 007
            id,v/1,2 | id,v/1,NA        | NA
            id,v/1,2 | id,v,extra/1,2,3 | extra
            {"v":1}  | {"v":1,"extra":2} | extra
            """)
    void aFileThatWasNotSampledLosesNothing(String sampled, String other, String lost) throws Exception {
        name = sampled.startsWith("{") ? "in.json" : name;
        Files.writeString(directory.resolve(name), sampled.replace('/', '\n'));
        Table table = describe(100);
        Files.writeString(directory.resolve(name), other.replace('/', '\n'));
        String message = assertThrows(IOException.class, () -> lastValue(table)).getMessage();
        assertTrue(message.contains(lost), message);
    }

    @Test
    void aChosenTypeConvertsCodesWhateverTheSample() throws Exception {
        Files.writeString(directory.resolve(name), "id,v\n1,2\n2,3\n3,4\n4,007\n");
        for (Table table : List.of(describe(2), describe(100))) {
            assertEquals(7L, lastValue(table.withSchema(table.schema().with("v", Long.class))));
        }
    }

    @Test
    void aChosenTypeReadsSpacesAsNull() throws Exception {
        record Count(Long v) {}
        assertNull(RowType.of(Count.class).scalars("a test").get(0).parse(" "));
        Files.writeString(directory.resolve(name), "id,v\n1,2\n2,3\n3,4\n4, \n");
        Table early = describe(2);
        assertNull(lastValue(early.withSchema(early.schema().with("v", Long.class))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''          | null= null=NA null=" "
            header=true | header=true null= null=NA null=" "
            null=NA     | null=NA null=" "
            """)
    void oneNoticeNamesTheOptionThatConvertsAllColumnsWithTextsForNull(String given, String advised) throws Exception {
        Files.writeString(directory.resolve(name), "id,a,b,v\n1,2,2024-01-31,1.5\n2,3,NA,NA\n3,NA,, \n");
        describe(100, given);
        assertOneNote("-D rondo.csv='" + advised + "'");
        Table table = describe(100, advised);
        assertEquals(List.of(), notes);
        assertEquals(
                List.of(Long.class, Long.class, LocalDate.class, Double.class),
                table.schema().names().stream().map(table.schema()::typeOf).toList());
        assertNull(lastValue(table));
    }

    @ParameterizedTest
    @CsvSource({"yes, NA, '', Boolean", "1, '\"NA\"', null=NA, Long", "1, '\"\n\"', '', Long"})
    void aTypeIsAdvisedWhereNoTextForNullHelps(String usual, String other, String given, String type) throws Exception {
        Files.writeString(directory.resolve(name), "id,v\n1," + other + "\n2," + usual + "\n");
        describe(100, given);
        assertOneNote("--type v=" + type);
        assertFalse(notes.get(0).contains("null="), notes::toString);
    }

    private void assertOneNote(String part) {
        assertTrue(notes.size() == 1 && notes.get(0).contains(part), notes::toString);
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
        Files.writeString(directory.resolve(name), "id\tv\n" + ("1\t" + usual + "\n").repeat(3) + "2\t" + other + "\n");
        assertEquals(other, lastValue(describe(100)).toString());
        Table early = describe(2);
        assertEquals(type, early.schema().typeOf("v").getSimpleName());
        String message = assertThrows(IOException.class, () -> lastValue(early)).getMessage();
        assertTrue(message.contains(other + "\" cannot be read") && !message.contains("@"), message);
    }

    private Table describe(int sample) throws IOException {
        return describe(sample, "");
    }

    private Table describe(int sample, String options) throws IOException {
        notes.clear();
        Table table = FileTable.describe(
                directory.resolve(name).toString(),
                Optional.empty(),
                OptionalInt.of(sample),
                "",
                Map.of("rondo.csv", options),
                note -> notes.add(note.text()));
        return Table.decode(Table.encode(List.of(table))).get(0);
    }

    private Object lastValue(Table table) throws Exception {
        Path file = directory.resolve(name);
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
