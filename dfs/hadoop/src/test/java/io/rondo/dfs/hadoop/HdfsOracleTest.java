package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.rondo.testing.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * For any sequence of {@link Operations} by two clients, the store does what HDFS does, or the difference is a {@link KnownDifference}.
 * {@code -Drondo.sequences=N} sets the number of sequences, whose seeds follow {@code rondo.seed}.
 */
class HdfsOracleTest {
    private static final int SEQUENCES = Integer.getInteger("rondo.sequences", Rounds.of(12, 300));

    /** Sequences run side by side, and so share their connections as the tasks of a process do. */
    private static final int THREADS = 4;

    @Test
    @Tag("full")
    @Tag("smoke")
    void theStoreDoesWhatHdfsDoes() throws Exception {
        long first = Long.getLong("rondo.seed", 1);
        Comparison comparison = new Comparison();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<Optional<Comparison.Difference>>> results = LongStream.range(0, SEQUENCES)
                    .mapToObj(i -> threads.submit(() -> comparison.firstDifference(Operations.of(first + i))))
                    .toList();
            for (int i = 0; i < SEQUENCES; i++) {
                Optional<Comparison.Difference> difference = results.get(i).get();
                if (difference.isPresent()) {
                    results.forEach(later -> later.cancel(false));
                    fail("With -Drondo.seed=" + (first + i) + ", the last operation differs:\n"
                            + comparison.shrink(difference.get()));
                }
            }
        } finally {
            threads.shutdownNow();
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
