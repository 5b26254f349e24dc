package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.codec.Descending;
import io.rondo.engine.data.codec.OrderProbe.Verdict;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderProbeTest {
    record Month(int year, int month) implements Comparable<Month> {
        Month {
            if (year < 1900) {
                throw new IllegalArgumentException();
            }
        }

        @Override
        public int compareTo(Month other) {
            return 12 * year + month - (12 * other.year + other.month);
        }
    }

    record Chained(
            String shop,
            Month month,
            DayOfWeek day,
            @Descending long cents,
            String note) implements Comparable<Chained> {
        private static final Comparator<Chained> ORDER = Comparator.comparing(Chained::shop)
                .thenComparing(Chained::month)
                .thenComparing(Chained::day)
                .thenComparingLong(one -> -one.cents);

        @Override
        public int compareTo(Chained other) {
            return ORDER.compare(this, other);
        }
    }

    record Day(int year, int month, int day) implements Comparable<Day> {
        @Override
        public int compareTo(Day other) {
            return LocalDate.of(year, month, day).compareTo(LocalDate.of(other.year, other.month, other.day));
        }
    }

    record Term(int quarter, int year) implements Comparable<Term> {
        @Override
        public int compareTo(Term other) {
            return year != other.year ? Integer.compare(year, other.year) : Integer.compare(quarter, other.quarter);
        }
    }

    record ByScore(String name, double score) implements Comparable<ByScore> {
        @Override
        public int compareTo(ByScore other) {
            return Double.compare(score, other.score);
        }
    }

    record Numbered(String digits) implements Comparable<Numbered> {
        @Override
        public int compareTo(Numbered other) {
            return Integer.compare(Integer.parseInt(digits), Integer.parseInt(other.digits));
        }
    }

    record Ticket(int day, String level) implements Comparable<Ticket> {
        private static final List<String> LEVELS = Arrays.asList("low", "high");

        @Override
        public int compareTo(Ticket other) {
            return day != other.day ? day - other.day : LEVELS.indexOf(level) - LEVELS.indexOf(other.level);
        }
    }

    record TotalFirst(String word) implements Comparable<TotalFirst> {
        @Override
        public int compareTo(TotalFirst other) {
            return word.equals("TOTAL") ? -1 : other.word.equals("TOTAL") ? 1 : word.compareTo(other.word);
        }
    }

    record NullLast(String word) implements Comparable<NullLast> {
        @Override
        public int compareTo(NullLast other) {
            return Comparator.nullsLast(String::compareTo).compare(word, other.word);
        }
    }

    private static void assertVerdict(Verdict expected, int fixed, Class<?>... types) {
        for (Class<?> type : types) {
            assertEquals(expected, OrderProbe.of(DataType.of(type), fixed), type::getName);
        }
    }

    @Test
    void aMethodThatFollowsTheComponentsPassesHoweverItIsWritten() {
        assertVerdict(Verdict.SAME, 0, Month.class, Chained.class, Day.class);
    }

    @Test
    void anotherOrderIsFound() {
        assertVerdict(Verdict.OTHER, 0, Term.class, ByScore.class, Numbered.class, TotalFirst.class, NullLast.class);
    }

    @Test
    void theComponentsThatFormAGroupDoNotCount() {
        assertVerdict(Verdict.SAME, 1, Term.class, ByScore.class);
    }

    @Test
    void aLookupIsNotTakenForAComponentThatIsLeftOut() {
        assertVerdict(Verdict.UNKNOWN, 0, Ticket.class);
    }
}
