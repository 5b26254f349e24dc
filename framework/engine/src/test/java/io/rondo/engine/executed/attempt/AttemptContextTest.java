package io.rondo.engine.executed.attempt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Limits of counters: the master keeps them for each task and writes them to its journal. */
class AttemptContextTest {
    private final AttemptContext context = new AttemptContext(new AttemptState(), null, null, null);

    @Test
    void theSameNameGivesTheSameCounter() {
        context.counter("words", "long").add(2);
        context.counter("words", "long").add(3);
        assertEquals(5L, context.counts().get("words.long"));
    }

    @Test
    void tooManyCountersAreRefused() {
        IllegalStateException refused = assertThrows(IllegalStateException.class, () -> {
            for (int i = 0; i < 1_000; i++) {
                context.counter("words", "word-" + i).add(1);
            }
        });
        assertTrue(refused.getMessage().contains("200 counters"), refused.getMessage());
        assertEquals(200, context.counts().size());
        context.counter("words", "word-7").add(1); // existing counters still work
        assertEquals(2L, context.counts().get("words.word-7"));
    }

    @Test
    void aNameTooLongForTheJournalIsRefused() {
        assertThrows(IllegalStateException.class, () -> context.counter("group", "ä".repeat(70)));
    }
}
