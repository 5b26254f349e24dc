package io.rondo.formats;

import static io.rondo.formats.row.NumberStyle.COMMA;
import static io.rondo.formats.row.NumberStyle.POINT;
import static io.rondo.formats.row.NumberStyle.SEMICOLONS;
import static io.rondo.formats.row.NumberStyle.USUAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.AllFormatsTest.Format;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Values as people type them. A list of texts is one string, with a bar between them. */
class SpellingsTest {
    enum State {
        NEW,
        IN_PROGRESS,
        Done,
        DONE
    }

    record Types(
            LocalDate day,
            Instant instant,
            LocalTime time,
            YearMonth month,
            Duration duration,
            Boolean flag,
            State state,
            Long count,
            long required,
            Double real,
            BigDecimal exact) {}

    private static final LocalDate DAY = LocalDate.of(2023, 7, 9);

    @Test
    void datesWithOneMeaningAreRead() {
        assertAll(DAY, "day", "2023-07-09|2023/07/09|2023/7/9|2023.07.09|09.07.2023|9. 7. 2023|20230709|2023-Jul-09");
        assertAll(DAY, "day", "9 Jul 2023|09-JUL-2023|9th July 2023|09JUL2023|Jul 9 2023|Sunday, July 9, 2023");
        assertAll(DAY, "day", "2023-07-09 00:00:00|2023-07-09T00:00:00.000Z|2023-07-09T00:00+02:00|9.7.2023 12:00 AM");
        assertAll(LocalDate.of(2023, 7, 19), "day", "19/07/2023|7/19/2023|19-07-2023|7/19/2023 0:00:00");
        assertAll(LocalDate.of(2023, 7, 7), "day", "07/07/2023");
        assertAll(YearMonth.of(2023, 7), "month", "2023-07|2023/7|07/2023|Jul 2023|July-2023");
        assertRefused("day", "2023-02-29|31/04/2023|13/13/2023|07.19.2023|0/0/2023|9 Ju 2023|9 Mai 2023|2023-07-091");
        assertRefused("day", "2023-07-09 00:00:01|2023-07-09 x|2023-07/09|45116");
    }

    @Test
    void timesWithOneMeaningAreRead() {
        assertAll(
                Instant.parse("2023-07-09T14:05:00Z"),
                "instant",
                "2023/07/09 14:05|09.07.2023, 14:05:00|Jul 9, 2023, 2:05\u202fPM|Sun, 09 Jul 2023 14:05:00 GMT"
                        + "|09/Jul/2023:16:05:00 +0200|2023-07-09 14:05:00,000|2023-07-09T16:05+02:00[Europe/Berlin]");
        assertAll(LocalTime.of(0, 30), "time", "00:30|0:30:00|12:30 am|12:30a.m.");
        assertAll(LocalTime.NOON, "time", "12 PM|12:00");
        assertRefused("time", "24:00|13:00 PM|9|9:5");
        assertRefused("instant", "2023-07-09 14:05 CST|2023-07-09 14");
        assertAll(Duration.ofMinutes(26 * 60 + 30), "duration", "PT26H30M|26:30:00|1 day, 2:30:00|1d 2h 30m|1590 min");
        assertAll(Duration.ofHours(-1), "duration", "-1 days +23:00:00|-1:00:00|-1h");
        assertRefused("duration", "1:30|1M|soon");
    }

    @Test
    void wordsAreReadInAnyCase() {
        assertAll(true, "flag", "TRUE|Yes|y|on|1|WAHR|VRAI");
        assertAll(false, "flag", "False|NO|n|off|0|FALSCH|FALSO");
        assertAll(State.IN_PROGRESS, "state", "in_progress|In Progress|in-progress");
        assertAll(State.Done, "state", "Done");
        assertRefused("state", "done|NA");
        assertTrue(refusal("state", "old", USUAL).getMessage().endsWith("NEW, IN_PROGRESS, Done, DONE"));
    }

    @Test
    void naAndItsKinAreNullWhereNullIsAllowed() {
        for (String component : List.of("count", "real", "exact", "day", "flag")) {
            assertAll(null, component, "NA|n/a|#N/A|NULL|None|\\N| ");
        }
        assertAll(Double.NaN, "real", "NaN");
        assertRefused("required", "NA|null");
        assertRefused("count", "-|#DIV/0!");
        record Counts(Map<Integer, Long> byYear) {}
        MemoryFile.text("{\"byYear\":{\"NA\":1}}")
                .assertRefused(Json.rows("in", Counts.class), "\"NA\" cannot be read");
    }

    @Test
    void numbersWithOneMeaningAreRead() {
        assertAll(
                new BigDecimal("-1234567.50"),
                "exact",
                "-1,234,567.50|-1.234.567,50|-1 234 567,50|-1\u00a0234\u00a0567.50|-1'234'567.50|-12,34,567.50"
                        + "|\u22121234567,50");
        assertAll(0.125, "real", "0,125|,125|1,25e-1");
        assertAll(12_000L, "count", "12,000|12 000|12000,00|12.000,0");
        assertRefused("real", "1,23,4|12 34|1.234,567.8|1,2345.6|0,123.4|,|5 %|$5");
    }

    @Test
    void theStyleDecidesASeparatorBeforeThreeDigits() {
        Map.of(USUAL, 1.234, POINT, 1.234, COMMA, 1234.0)
                .forEach((style, value) -> assertEquals(value, type("real").parse("1.234", style)));
        Map.of(SEMICOLONS, 1.234, POINT, 1234.0, COMMA, 1.234)
                .forEach((style, value) -> assertEquals(value, type("real").parse("1,234", style)));
        Map.of(USUAL, 12L, POINT, 12L, COMMA, 12_000L)
                .forEach((style, value) -> assertEquals(value, type("count").parse("12.000", style)));
        assertEquals(12_500L, type("count").parse("12.500", SEMICOLONS));
        assertTrue(refusal("real", "1.5", COMMA).getMessage().contains("decimal mark is a comma"));
        assertTrue(refusal("count", "1,200", COMMA).getMessage().contains("decimal mark is a comma"));
        assertEquals(COMMA, NumberStyle.shownBy(Arrays.asList("1.234", null, "NA", "7", "0,125"), SEMICOLONS));
        assertEquals(POINT, NumberStyle.shownBy(List.of("1,234", "12.50"), USUAL));
        assertEquals(USUAL, NumberStyle.shownBy(List.of("1.5", "2,5"), USUAL));
    }

    @Test
    void anAmbiguousValueShowsWhatSettlesIt() {
        assertAmbiguous(
                "day", "03/04/2024", USUAL, "@Column(pattern = \"d/M/yyyy\") or @Column(pattern = \"M/d/yyyy\")");
        assertAmbiguous("instant", "3-4-2024 1:05 PM", USUAL, "@Column(pattern = \"M-d-yyyy h:mm a\")");
        assertAmbiguous("day", "09-Jul-23", USUAL, "@Column(pattern = \"d-MMM-yy\")");
        assertAmbiguous("instant", "1688911500", USUAL, "@Column(unit = ChronoUnit.");
        assertTrue(refusal("instant", "45356", USUAL).getMessage().contains("1899-12-30"));
        assertAmbiguous("duration", "90", USUAL, "@Column(unit = ChronoUnit.");
        assertAmbiguous("count", "12.000", SEMICOLONS, "@Column(pattern = \"#.##0,00\")");
        assertAmbiguous("real", "1.234", SEMICOLONS, "1.234 or 1234");
        assertAmbiguous("real", "1,234", USUAL, "1234 or 1.234");
    }

    record Typed(String day, String paid, String state, String price, String count) {}

    record Order(LocalDate day, boolean paid, State state, Double price, Long count) {}

    @ParameterizedTest
    @EnumSource
    void eachFormatReadsTypedText(Format format) throws IOException {
        var file = MemoryFile.of(
                format.output(),
                Typed.class,
                List.of(
                        new Typed("9 Jul 2023", "yes", "new", "NA", "1 200"),
                        new Typed(null, "No", null, "12,50", null),
                        new Typed("NA", "yes", "new", "NA", "1 200")));
        assertEquals(
                List.of(
                        new Order(DAY, true, State.NEW, null, 1200L),
                        new Order(null, false, null, 12.5, null),
                        new Order(null, true, State.NEW, null, 1200L)),
                file.rows(format.input(Order.class)));
    }

    @ParameterizedTest
    @EnumSource
    void aPatternOrUnitSettlesAValue(Format format) throws IOException {
        record Stored(String day, String iso, String price, String count, long seen, double took, LocalDateTime at) {}
        record Settled(
                @Column(pattern = "M/d/yyyy") LocalDate day,
                @Column(pattern = "M/d/yyyy") LocalDate iso,
                @Column(pattern = "#.##0,00 €") double price,
                @Column(pattern = "#.##0") long count,
                @Column(unit = ChronoUnit.MILLIS) Instant seen,
                @Column(unit = ChronoUnit.SECONDS) Duration took,
                LocalDate at) {}
        var stored = new Stored("07/09/2023", "2023-07-09", "1.234 €", "12.000", -1500, 0.25, DAY.atStartOfDay());
        assertEquals(
                List.of(new Settled(DAY, DAY, 1234, 12_000, Instant.ofEpochMilli(-1500), Duration.ofMillis(250), DAY)),
                MemoryFile.of(format.output(), Stored.class, List.of(stored)).rows(format.input(Settled.class)));
    }

    @ParameterizedTest
    @EnumSource
    void aRecordWithAPatternReadsWhatItHasWritten(Format format) throws IOException {
        record Price(
                @Column(pattern = "#.##0,00") float euros,
                @Column(pattern = "d/M/yyyy") LocalDate day,
                double kilos) {}
        format.assertKeeps(Price.class, List.of(new Price(1.125f, DAY, 1.125), new Price(-12.5f, null, 2.375)));
    }

    @Test
    void aFileWithSemicolonsShowsItsDecimalMarkToEachSlice() throws IOException {
        record Stock(long count, BigDecimal price) {}
        assertEquals(
                List.of(new Stock(1, new BigDecimal("8.25")), new Stock(12_000, new BigDecimal("1250"))),
                MemoryFile.text("count;price\n1;8,25\n12.000;1.250\n")
                        .rows(Csv.rows("in", Stock.class).format(), 3));
        MemoryFile.text("count;price\n12.000;8\n").assertRefused(Csv.rows("in", Stock.class), "@Column(pattern");
    }

    @Test
    void aPatternOrUnitThatCannotWorkIsRefusedWhenTheProgramIsDefined() {
        record Minutes(@Column(pattern = "dd/mm/yyyy") LocalDate day) {}
        record HalfDay(@Column(pattern = "d/M/yyyy h:mm") Instant at) {}
        record Unclear(@Column(pattern = "#.###") long count) {}
        record Words(@Column(pattern = "yyyy") String text) {}
        record Months(@Column(unit = ChronoUnit.MONTHS) Duration term) {}
        for (Class<?> type : List.of(Minutes.class, HalfDay.class, Unclear.class, Words.class, Months.class)) {
            String message =
                    assertThrows(IllegalPlan.class, () -> RowType.of(type)).getMessage();
            assertTrue(message.contains(type.getName() + " has "), message);
        }
    }

    @Test
    void statisticsDoNotHideTheNullsThatTextsStandFor() throws IOException {
        record Stored(String price) {}
        record Price(Double price) {}
        assertEquals(
                List.of(new Price(null)),
                MemoryFile.of(Parquet.rows("out"), Stored.class, List.of(new Stored("1"), new Stored("NA")))
                        .rows(Parquet.rows("in", Price.class, Where.isNull("price"))));
    }

    @ParameterizedTest
    @EnumSource
    void anEmptyOptionalIsNull(Format format) throws IOException {
        record Maybe(Optional<Long> count, Optional<String> note) {}
        record Plain(Long count, String note) {}
        List<Maybe> rows =
                List.of(new Maybe(Optional.of(1L), Optional.empty()), new Maybe(Optional.empty(), Optional.of("a")));
        format.assertKeeps(Maybe.class, rows);
        assertEquals(
                List.of(new Plain(1L, null), new Plain(null, "a")),
                MemoryFile.of(format.output(), Maybe.class, rows).rows(format.input(Plain.class)));
    }

    private static ScalarType type(String component) {
        RowType<Types> types = RowType.of(Types.class);
        return types.scalars("text").get(types.fieldOf(component));
    }

    private static void assertAll(Object expected, String component, String texts) {
        for (String text : texts.split("\\|", -1)) {
            assertEquals(expected, type(component).parse(text), text);
        }
    }

    private static void assertRefused(String component, String texts) {
        for (String text : texts.split("\\|", -1)) {
            BadValue refusal = refusal(component, text, USUAL);
            assertTrue(!refusal.isAmbiguous() && refusal.getMessage().contains(text), refusal.getMessage());
            assertNull(refusal.getCause());
        }
    }

    private static void assertAmbiguous(String component, String text, NumberStyle style, String advice) {
        BadValue refusal = refusal(component, text, style).in(component);
        assertTrue(refusal.isAmbiguous() && refusal.getMessage().contains(advice), refusal.getMessage());
    }

    private static BadValue refusal(String component, String text, NumberStyle style) {
        return assertThrows(BadValue.class, () -> type(component).parse(text, style), text);
    }
}
