package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.rondo.testing.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * For any sequence of {@link Operations} by two clients, the store does what HDFS does, or the difference is a {@link KnownDifference}.
 * {@code -Drondo.sequences=N} sets the number of sequences, whose seeds follow {@code rondo.seed}.
 */
class HdfsOracleTest {
    @Test
    @Tag("full")
    @Tag("smoke")
    void theStoreDoesWhatHdfsDoes() throws IOException {
        long first = Long.getLong("rondo.seed", 1);
        int sequences = Integer.getInteger("rondo.sequences", Rounds.of(10, 300));
        Comparison comparison = new Comparison();
        for (long seed = first; seed < first + sequences; seed++) {
            Optional<Comparison.Difference> difference = comparison.firstDifference(Operations.of(seed));
            if (difference.isPresent()) {
                fail("With -Drondo.seed=" + seed + ", the last operation differs:\n"
                        + comparison.shrink(difference.get()));
            }
        }
    }

    @Test
    void theManualHasEachKnownDifference() throws IOException {
        String page = Files.readString(Path.of("../../docs/operate/store.md"));
        String table = page.substring(page.indexOf("## Compared with HDFS"));
        for (KnownDifference known : KnownDifference.values()) {
            assertTrue(table.contains("\n| " + known.row + " |"), known.row);
        }
    }
}
