package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.preview.FileFormat;
import io.rondo.formats.preview.Preview;
import io.rondo.formats.row.Column;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** CSV as banks and older systems write it, and as they want it. */
class OtherSystemsTest {
    private static final CsvOptions PATTERNS = CsvOptions.DEFAULT.withPatterns();

    record Note(long id, String value) {}

    private static String table(String... values) {
        return Stream.of(values).map(value -> "1|" + value + "\n").collect(Collectors.joining("", "id|value\n", ""));
    }

    private static <R> List<R> read(Class<R> type, String... values) throws IOException {
        return MemoryFile.text(table(values)).rows(Csv.rows("in", type));
    }

    private static Preview show(String... values) throws IOException {
        MemoryFile file = MemoryFile.text(table(values));
        return Preview.of(
                List.of(new FileSlice("memory:/a.csv", "", 0, file.bytes.length, file.bytes.length, List.of())),
                slice -> file,
                new Preview.Request("in", Optional.of(FileFormat.CSV), "", 10, OptionalInt.empty(), ""));
    }

    private static void assertHas(String part, Object whole) {
        assertTrue(whole.toString().contains(part), whole.toString());
    }

    private static void assertRefused(String part, Executable action) {
        assertHas(part, assertThrows(Exception.class, action).getMessage());
    }

    @Test
    void aPatternMayHaveAFormForNegativeAmounts() throws IOException {
        record Dollars(
                @Column(pattern = "$#,##0.00;($#,##0.00)") double value) {}
        record Ledger(
                @Column(pattern = "#.##0,00;#.##0,00-") double value) {}
        record Credit(@Column(pattern = "0.00 CR;0.00") double value) {}
        record Signed(
                @Column(pattern = "+#.##0,00;-#.##0,00", strict = true)
                double value) {}
        assertEquals(
                Stream.of(-1007.25, 3.0, -4.0, -5.0, 6.0).map(Dollars::new).toList(),
                read(Dollars.class, "($1,007.25)", "$3", "-$4", "$-5", "+$6"));
        assertEquals(List.of(new Ledger(-7.25), new Ledger(1000)), read(Ledger.class, "7,25-", "1.000"));
        assertEquals(List.of(new Credit(1), new Credit(-2)), read(Credit.class, "1.00 CR", "2.00"));
        assertEquals(
                List.of(new Signed(50), new Signed(-2), new Signed(0)), read(Signed.class, "+50,00", "-2,00", "0,00"));
        for (String bad : List.of("($7.25", "$7.25)", "($-7.25)", "-($7.25)", "($)", "€7.25")) {
            assertRefused(bad, () -> read(Dollars.class, bad));
        }
    }

    @Test
    void theRefusalOfAnAmountGivesItsPattern() {
        record Plain(BigDecimal value) {}
        assertRefused("pattern = \"$#,##0.00\"", () -> read(Plain.class, "-$694.48"));
        assertRefused("pattern = \"#,##0.00;(#,##0.00)\"", () -> read(Plain.class, "(7.25)"));
        assertRefused("pattern = \"#.##0,00;#.##0,00-\"", () -> read(Plain.class, "7,25-"));
    }

    @Test
    void showDeclaresAmountsThatHaveOneMeaning() throws IOException {
        assertHas(
                "\"$#,##0.00\") BigDecimal",
                show("-$694.48", "", "N/A", "$1,200.00").source());
        assertHas("\"€#,##0.00\") BigDecimal", show("€0.12649").source());
        assertHas("\"+#.##0,00;-#.##0,00\") BigDecimal", show("+50,00", "-3,10").source());
        assertHas("\"#,##0.00;(#,##0.00)\"", show("(6.97)", "1.50").notes());
        assertHas(
                "\"€#,##0.00\") or @Column(pattern = \"€#.##0,00\"",
                show("€1.200").notes());
        for (String texts : List.of("(6.97) 1.50", "€1.200", "$1.50 -€2.50", "+4930 +1555", "(1) (2)", "$1.50 free")) {
            assertHas("String value", show(texts.split(" ")).source());
        }
    }

    @Test
    void patternsAreWrittenOnRequest() throws IOException {
        record Booking(
                @Column(pattern = "dd/MM/yyyy") LocalDate day,
                @Column(pattern = "yyyyMMdd HH:mm") Instant at,
                @Column(pattern = "#.##0,00 €;(#.##0,00 €)") BigDecimal amount,
                @Column(pattern = "0.0##") double rate,
                @Column(pattern = "00000") int zip) {}
        List<Booking> rows = List.of(
                new Booking(LocalDate.of(2024, 3, 5), Instant.EPOCH, new BigDecimal("-1234567.50"), 12345678, 1067),
                new Booking(null, null, new BigDecimal("0.05"), -0.125, 0));
        MemoryFile file = MemoryFile.of(Csv.rows("out", PATTERNS), Booking.class, rows);
        assertEquals(
                "day,at,amount,rate,zip\n05/03/2024,19700101 00:00,\"(1.234.567,50 €)\",12345678.0,01067\n,,\"0,05 €\",-0.125,00000\n",
                new String(file.bytes, StandardCharsets.UTF_8));
        assertEquals(rows, file.rows(Csv.rows("in", Booking.class)));
        assertHas(
                "2024-03-05",
                new String(MemoryFile.of(Csv.rows("out"), Booking.class, rows).bytes, StandardCharsets.UTF_8));
    }

    @Test
    void aPatternRoundsDoublesAndNoDecimals() throws IOException {
        record Real(@Column(pattern = "0.00") double value) {}
        record Exact(@Column(pattern = "0.00") BigDecimal value) {}
        List<Real> reals = Stream.of(1.005, -0.001, Double.NaN).map(Real::new).toList();
        assertEquals(
                "value\n1.01\n0.00\nNaN\n",
                new String(MemoryFile.of(Csv.rows("out", PATTERNS), Real.class, reals).bytes, StandardCharsets.UTF_8));
        assertRefused(
                "in column value, \"1.005\" does not fit the pattern 0.00",
                () -> MemoryFile.of(
                        Csv.rows("out", PATTERNS), Exact.class, List.of(new Exact(new BigDecimal("1.005")))));
    }

    @Test
    void aQuoteThatStaysOpenAfterABackslashNamesIt() throws IOException {
        String inches = "\"5\\\"\"";
        for (String next : List.of("tea", "\"tea\"", "tea" + "\n1|tea".repeat(2000))) {
            assertRefused("use CsvOptions.withBackslashEscapes()", () -> read(Note.class, inches, next));
            assertRefused(
                    "leave out CsvOptions.withBackslashEscapes()",
                    () -> MemoryFile.text(table("\"C:\\\"", next))
                            .rows(Csv.rows("in", Note.class, CsvOptions.DEFAULT.withBackslashEscapes())));
        }
        assertHas("backslash-escapes", show("oak", inches, "tea").notes());
    }
}
