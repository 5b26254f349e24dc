package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OldJavaTest {
    @Test
    void theRefusalNamesTheJavaThatIsTooOld() {
        assertEquals("rondo: needs Java 17 or newer, and this is Java 1.8.", RondoFileSystem.reason("1.8"));
        assertEquals("rondo: needs Java 17 or newer, and this is Java 11.", RondoFileSystem.reason("11"));
        assertTrue(RondoFileSystem.reason("17").contains("Multi-Release: true"));
    }
}
