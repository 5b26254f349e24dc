package io.rondo.engine.data.bytecode;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

public class PlainRecordsTest {
    record Empty() {}

    record Wide(boolean a, long b, String c, double d, byte e, float f, List<String> g, char h, BigDecimal i) {}

    record Generic<T>(T value) {}

    record WithMore(long id, String name) {
        static final WithMore NONE = new WithMore("");

        WithMore(String name) {
            this(name.length(), name.trim());
        }

        @Override
        public String toString() {
            return name;
        }
    }

    record SpelledOut(long id) {
        SpelledOut(long id) {
            this.id = id;
        }

        @Override
        public long id() {
            return id;
        }
    }

    record Checking(String name) {
        Checking {
            Objects.requireNonNull(name);
        }
    }

    record Changing(long id) {
        Changing {
            id = Math.abs(id);
        }
    }

    record Crossing(int low, int high) {
        Crossing(int low, int high) {
            this.low = high;
            this.high = low;
        }
    }

    record Copying(List<String> names) {
        @Override
        public List<String> names() {
            return List.copyOf(names);
        }
    }

    public record Misleading(int one, int other) {
        @Override
        public int one() {
            return other;
        }
    }

    @Test
    void aRecordThatOnlyStoresAndReturnsIsPlain() {
        for (Class<?> type : List.of(Empty.class, Wide.class, Generic.class, WithMore.class, SpelledOut.class)) {
            assertTrue(PlainRecords.isPlain(type), type.getName());
        }
    }

    @Test
    void anyOtherCodeInTheConstructorOrAnAccessorCounts() {
        for (Class<?> type : List.of(Checking.class, Changing.class, Crossing.class, Copying.class, Misleading.class)) {
            assertFalse(PlainRecords.isPlain(type), type.getName());
        }
    }

    @Test
    void otherClassesAreNotPlain() {
        for (Class<?> type : List.of(String.class, long.class, Record.class, Wide[].class, PlainRecordsTest.class)) {
            assertFalse(PlainRecords.isPlain(type), type.getName());
        }
    }
}
