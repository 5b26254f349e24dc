package io.rondo.engine.executed.sort;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;

class ArenaTest {
    @Test
    void aSpareArrayGoesOnlyToAnArenaThatWasGrantedItsSize() {
        Arena first = new Arena(100);
        first.enlarge(8_000);
        byte[] spare = first.bytes;
        first.release();

        Arena second = new Arena(100);
        second.enlarge(2_000);
        assertEquals(2_000 + Arena.SLACK, second.bytes.length);
        second.enlarge(8_000);
        assertSame(spare, second.bytes);
    }
}
