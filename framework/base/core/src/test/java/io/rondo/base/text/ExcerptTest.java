package io.rondo.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Text is cut between characters, not inside a surrogate pair. */
class ExcerptTest {
    private static final String TEXT = "ab😀cd";

    @Test
    void noCharacterIsCutInHalf() {
        assertEquals("ab", Excerpt.beginning(TEXT, 3));
        assertEquals("ab😀", Excerpt.beginning(TEXT, 4));
        assertEquals("ab…", Excerpt.shortened(TEXT, 3));
        assertEquals("cd", Excerpt.end(TEXT, 3));
        assertEquals("😀cd", Excerpt.end(TEXT, 4));
    }

    @Test
    void shortTextIsUnchanged() {
        assertEquals(TEXT, Excerpt.beginning(TEXT, 6));
        assertEquals(TEXT, Excerpt.shortened(TEXT, 6));
        assertEquals(TEXT, Excerpt.end(TEXT, 6));
        assertEquals("", Excerpt.beginning("", 0));
        assertEquals("", Excerpt.end(TEXT, 0));
    }
}
