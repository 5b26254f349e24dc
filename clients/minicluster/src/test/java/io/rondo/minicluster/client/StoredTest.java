package io.rondo.minicluster.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Range;
import io.rondo.client.JobFailed;
import io.rondo.client.Query;
import io.rondo.client.Rondo;
import io.rondo.client.Stored;
import io.rondo.client.Workflow;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records between the jobs of a workflow. */
@MiniClusterTest(shared = true)
@Tag("slow")
class StoredTest {

    private static Dataset<Long, Long> numbers(Plan plan, long count) {
        return plan.read(Range.of(count, 1))
                .map((number, unused, out) -> out.emit(number, number), Long.class, Long.class);
    }

    private static List<String> digits(long number) {
        return List.of(Long.toString(number).split(""));
    }

    private static Path path(Stored<?, ?> stored) {
        return Path.of(URI.create(stored.name()));
    }

    @Test
    void recordsKeepTheirTypesAndAreCollectedInOrder(Rondo rondo) throws Exception {
        Stored<Long, List<String>> stored =
                rondo.store(plan -> numbers(plan, 100).map(StoredTest::digits));

        assertEquals(
                LongStream.range(0, 100).mapToObj(StoredTest::digits).toList(),
                rondo.setting("rondo.reducers", "3")
                        .collect(plan -> plan.read(stored).sorted()));

        stored.discard();
        assertFalse(Files.exists(path(stored)));
        String message = assertThrows(JobFailed.class, () -> rondo.collect(plan -> plan.read(stored)))
                .getMessage();
        assertTrue(message.contains("discarded"), message);
    }

    @Test
    void aLoopKeepsWhatItCanReachAndLeavesNothing(Rondo rondo) {
        List<Path> all = new ArrayList<>();
        Workflow loop = (jobs, args) -> {
            Stored<Long, Long> first = jobs.store(plan -> numbers(plan, 1));
            Stored<Long, Long> last = first;
            for (int round = 0; round < 17; round++) {
                var before = last;
                last = jobs.store(plan -> plan.read(before).map(number -> number + 1));
                all.add(path(last));
            }
            var result = last;
            assertEquals(
                    Set.of(0L, 17L),
                    Set.copyOf(jobs.collect(plan -> plan.read(first).union(plan.read(result)))));
            assertFalse(Files.exists(all.get(0)));
            throw new IOException("as told");
        };

        assertThrows(IOException.class, () -> rondo.runWorkflow(loop));
        assertFalse(Files.exists(all.get(0).getParent()));
    }

    @Test
    void threadsShareAClient(Rondo rondo) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<List<Long>>> results = IntStream.range(0, 4)
                    .mapToObj(i -> threads.submit(() -> rondo.collect(plan -> numbers(plan, i + 1L))))
                    .toList();
            for (int i = 0; i < results.size(); i++) {
                assertEquals(
                        LongStream.rangeClosed(0, i).boxed().toList(),
                        results.get(i).get());
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void aLargeResultIsNotCollected(Rondo rondo) {
        Query<Long, byte[]> large = plan -> numbers(plan, 65).map(number -> new byte[1 << 20]);
        assertEquals(
                "result-too-large",
                assertThrows(JobFailed.class, () -> rondo.collect(large)).code());
    }
}
