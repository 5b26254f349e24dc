package io.rondo.formats.row;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredValuesTest {
    @Test
    void daysAreThoseOfJavasCalendar() {
        for (int first : new int[] {Integer.MIN_VALUE, -720_000, -26_000, 10_000, Integer.MAX_VALUE - 1499}) {
            for (int i = 0; i < 1500; i++) {
                assertEquals(first + i, StoredValues.days(LocalDate.ofEpochDay(first + i)));
            }
        }
        for (LocalDate beyond : List.of(LocalDate.MIN, LocalDate.ofEpochDay(1L << 31), LocalDate.MAX)) {
            assertThrows(BadValue.class, () -> StoredValues.days(beyond));
        }
    }
}
