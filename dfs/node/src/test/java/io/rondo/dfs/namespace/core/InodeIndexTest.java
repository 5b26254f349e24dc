package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class InodeIndexTest {
    /** Inodes are numbered in a row. If each removal passed all later numbers, this would take 10^11 steps. */
    @Test
    void consecutiveNumbersAreRemovedFromTheOldestOn() {
        int count = 500_000;
        InodeIndex index = new InodeIndex();
        for (long number = 1; number <= count; number++) {
            index.put(number, number + 7, "name");
        }
        for (long number = 1; number <= count; number++) {
            assertEquals(number + 7, index.directory(number));
            index.remove(number);
            assertEquals(0, index.directory(number));
        }
        assertEquals(0, index.size());
    }
}
