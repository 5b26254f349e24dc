package io.rondo.worker.attempt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.recorded.CounterLimits;
import io.rondo.jobmaster.client.protocol.FrequentKey;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyTextTest {
    record Shop(String city, int number) {
        @Override
        public String toString() {
            throw new AssertionError();
        }

        @Override
        public String city() {
            throw new AssertionError();
        }
    }

    private static final class Opaque {
        @Override
        public String toString() {
            throw new AssertionError();
        }
    }

    /** The text as it reaches the master's profile. */
    private static String shown(Object key) {
        FrequentKey sent = new FrequentKey(KeyText.of(key, ""), 7, FrequentKey.Use.SORT);
        assertTrue(CounterLimits.allow(sent.counters().keySet()));
        assertEquals(Optional.of(sent), FrequentKey.in(sent.counters()));
        return sent.text();
    }

    @Test
    void nullAndTextsCanBeToldApart() {
        assertEquals("null", shown(null));
        assertEquals("\"null\"", shown("null"));
        assertEquals("\"\"", shown(""));
        assertEquals("2024-03-01", shown(LocalDate.of(2024, 3, 1)));
        assertEquals("0x01ff", shown(new byte[] {1, -1}));
        assertEquals("[1, null]", shown(Arrays.asList(1, null)));
    }

    @Test
    void controlCharactersAndQuotesAreEscaped() {
        assertEquals("\"\\u001b[2J\\n\\u0000\\\"<b>\"", shown("\033[2J\n\0\"<b>"));
    }

    @Test
    void aLongKeyIsCutBetweenCharacters() {
        assertEquals("\"" + "x".repeat(60) + "…", shown("x".repeat(1 << 20)));
        assertEquals("\"" + "😀".repeat(15) + "…", shown("😀".repeat(100)));
        assertEquals("\"" + "x".repeat(56) + "… end", KeyText.of("x".repeat(100), " end"));
    }

    @Test
    void noMethodOfTheProgramIsCalled() {
        assertEquals("Shop[city=\"Ulm\", number=3]", shown(new Shop("Ulm", 3)));
        assertEquals("[of the class Opaque]", shown(List.of(new Opaque())));
        assertTrue(shown(Map.of(1, new Opaque())).startsWith("of the class "));
    }
}
