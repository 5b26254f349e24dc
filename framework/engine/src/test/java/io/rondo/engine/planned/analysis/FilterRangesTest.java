package io.rondo.engine.planned.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.api.Args;
import io.rondo.api.Function1;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

@SuppressWarnings("BigDecimalEquals")
class FilterRangesTest {
    private static final LocalDate FIRST = LocalDate.of(2025, 1, 1);
    private static final AtomicBoolean INITIALIZED = new AtomicBoolean();
    private static int changing = 3;

    record Row(
            long id,
            int count,
            double real,
            Integer boxed,
            boolean flag,
            String text,
            BigDecimal price,
            LocalDate day,
            LocalDateTime time) {
        boolean isLarge() {
            return count > 100;
        }
    }

    record Checked(long id) {
        Checked {
            id = -id;
        }
    }

    record Period(LocalDate from) {}

    static final class Quiet {
        static final BigDecimal LIMIT = new BigDecimal("2.50");

        private Quiet() {}
    }

    static final class Loud {
        static final Long LIMIT = INITIALIZED.getAndSet(true) ? 1L : 2L;

        private Loud() {}
    }

    private static void assertRanges(String expected, Function1<Row, Boolean> test) {
        assertEquals(expected, FilterRanges.of(test, Row.class).toString());
    }

    @Test
    void numbersAreComparedUnderAndOrAndNot() {
        long low = Long.parseLong("5");
        assertRanges("id >= 5 and id < 12", row -> row.id() >= low && row.id() < low + 7);
        assertRanges("count > 5", row -> low < row.count());
        assertRanges("count = 1 or count <> 1 and flag = 0", row -> row.count() == 1 || !row.flag());
        assertRanges("flag <> 0", Row::flag);
        assertRanges("count > 100", Row::isLarge);
        assertRanges("id > 5", row -> row.count() * 2 < row.real() && row.id() > low);
        assertRanges("false", row -> low > 5);
    }

    @Test
    void nanGoesWhereJavaSendsIt() {
        assertRanges("real > 1.5", row -> row.real() > 1.5);
        assertRanges("(real > 1.5 or NaN)", row -> !(row.real() <= 1.5));
        assertRanges("(real < 1.5 or NaN)", row -> !(1.5 <= row.real()));
        assertRanges("true", row -> Double.compare(row.real(), 0.0) > 0);
    }

    @Test
    void aNullThatWouldThrowIsRead() {
        assertRanges("boxed is null or boxed > 3", row -> row.boxed() > 3);
        assertRanges("boxed > 3", row -> row.boxed() != null && row.boxed() > 3);
        assertRanges("text is null or text = \"a\"", row -> row.text().equals("a"));
        assertRanges("text = \"a\"", row -> "a".equals(row.text()));
        assertRanges("(text <> \"a\" or null)", row -> !Objects.equals(row.text(), "a"));
        assertRanges("day is null or day < 2025-01-01", row -> FIRST.isAfter(row.day()));
        assertRanges(
                "text is null or text ends with \"a\" and id > 1",
                row -> row.text().endsWith("a") && row.id() > 1);
    }

    @Test
    void boundsAreConstantsOrCapturedOrComputedFromThem() {
        Period period = new Period(FIRST);
        Set<String> names = Set.of("b", "a");
        assertRanges(
                "day is null or day >= 2025-01-08",
                row -> !row.day().isBefore(period.from().plusDays(7)));
        assertRanges(
                "time is null or time.toLocalDate() = 2024-02-03",
                row -> row.time().toLocalDate().equals(LocalDate.of(2024, 2, 3)));
        assertRanges("day is null or day.getYear() = 2024", row -> row.day().getYear() == 2024);
        assertRanges("price is null or price <= 2.50", row -> row.price().compareTo(Quiet.LIMIT) <= 0);
        assertRanges("price is null or price = 1.0", row -> row.price().equals(new BigDecimal("1.0")));
        assertRanges("true", row -> !Quiet.LIMIT.equals(row.price()));
        assertRanges("text is null or text = \"a\" or text = \"b\"", row -> names.contains(row.text()));
    }

    @Test
    void whatMayChangeOrThrowEndsTheSearch() {
        long[] cell = {1};
        String noDate = "never";
        Set<String> names = new HashSet<>(Set.of("a"));
        assertRanges("true", row -> row.id() > changing);
        assertRanges("true", row -> row.id() > cell[0]);
        assertRanges("true", row -> row.id() > Math.random());
        assertRanges("true", row -> "a".equals(row.text()) == names.contains("a"));
        assertRanges("true", row -> changing++ > 0 && row.id() > 1);
        assertRanges("true", row -> row.id() / row.count() > 0 && row.id() > 1);
        assertRanges("true", row -> LocalDate.parse(noDate).isAfter(FIRST) && row.id() > 1);
        assertRanges("id > 1", row -> row.id() > 1 && changing++ > 0 && row.count() > 1);
        assertRanges("true", row -> {
            System.out.flush();
            return false;
        });
        assertRanges("true", row -> {
            nothing();
            return recurs(row);
        });
        assertRanges("true", FilterRangesTest::recurs);
        assertRanges("true", row -> row.id() > Loud.LIMIT);
        assertFalse(INITIALIZED.get());
        assertEquals("true", FilterRanges.of(row -> row.id() > 1, Checked.class).toString());
    }

    @Test
    void usualTestsOfTextsAndDatesGiveBoundsOrAreHarmless() {
        assertRanges(
                "text is null or text >= \"ab\" and text < \"ac\"",
                row -> row.text().startsWith("ab"));
        assertRanges("text is null or id > 1", row -> !row.text().isBlank() && row.id() > 1);
        assertRanges("text is null or id > 1", row -> row.text().trim().equals("a") && row.id() > 1);
        assertRanges("text is null or text contains \"a\"", row -> row.text().contains("a"));
        assertRanges(
                "text is null or text = \"a\" or text = \"b\"",
                row -> Set.of("b", "a").contains(row.text()));
        assertRanges(
                "day is null or YearMonth.from(day) = 2025-01",
                row -> YearMonth.from(row.day()).equals(YearMonth.from(FIRST)));
        assertRanges(
                "day is null or id > 1", row -> row.day().getDayOfWeek() == java.time.DayOfWeek.MONDAY && row.id() > 1);
        assertFalse(FilterRanges.of(
                        row -> row.day()
                                .isAfter(LocalDate.now(java.time.ZoneOffset.UTC).minusDays(7)),
                        Row.class)
                .isAll());
    }

    @Test
    void boundsMayComeFromArgumentsAndPredicates() {
        Args args = new Args(List.of("7", "--first=2025-01-01"));
        long low = args.number(0);
        Predicate<Row> late = row -> row.id() > low;
        assertRanges("id > 7", row -> row.id() > Long.parseLong(args.get(0)));
        assertRanges("day is null or day > 2025-01-01", row -> row.day().isAfter(args.named("first", LocalDate.class)));
        assertRanges("true", row -> row.id() > args.number(5));
        assertRanges("id > 7", late::test);
        assertRanges("id <= 7", row -> !late.test(row));
    }

    record Validated(long id, int count, String text) {
        Validated {
            text = Objects.requireNonNull(text, "text").trim();
            if (count < 0) {
                throw new IllegalArgumentException("count " + count);
            }
        }
    }

    @Test
    void rowsThatAConstructorMayRefuseOrChangeAreRead() {
        assertEquals(
                "text is null or count < 0 or id > 1",
                FilterRanges.of(row -> row.id() > 1, Validated.class).toString());
        assertEquals(
                "true",
                FilterRanges.of(row -> "a".equals(row.text()), Validated.class).toString());
    }

    private static void nothing() {}

    private static boolean recurs(Row row) {
        return isEven(row.id()) && recurs(row);
    }

    private static boolean isEven(long id) {
        return id * 2 != 1;
    }
}
