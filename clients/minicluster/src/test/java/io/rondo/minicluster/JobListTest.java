package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFilter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Filters and pages over a history of several directories. {@code -Drondo.jobs=N} makes it longer. */
@Tag("slow")
class JobListTest {
    private static final int FIRST = 960;
    private static final int LAST = FIRST + Integer.getInteger("rondo.jobs", 240);
    private static final String INDEX = "/.rondo/history/index/0";
    private static MiniCluster cluster;

    @BeforeAll
    static void writeHistory() throws IOException {
        cluster = MiniCluster.start(MiniClusterSettings.small().with(Settings.of(Map.of("rondo.durability", "none"))));
        for (int number = FIRST; number <= LAST; number++) {
            byte[] status = Wire.of(JobStatus.class)
                    .encode(new JobStatus(
                            "j1-" + number,
                            1,
                            "Übersicht " + number + ".",
                            number % 7 == 0 ? "ann" : "bob",
                            number % 5 == 0 ? JobState.FAILED : JobState.SUCCEEDED,
                            number,
                            number + 1L,
                            null,
                            null,
                            null,
                            "",
                            Map.of()));
            write(
                    String.format(Locale.ROOT, "/.rondo/history/%012d/%015d-j1-%d", number / 1_000, number, number),
                    ByteBuffer.allocate(Integer.BYTES + status.length)
                            .putInt(status.length)
                            .put(status)
                            .array());
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void write(String path, byte[] bytes) throws IOException {
        try (FileStore.StoreOutput out = cluster.store().create(path, true)) {
            out.write(bytes, 0, bytes.length);
        }
    }

    private static void assertListed(IntPredicate numbers, int pageSize, JobFilter filter) {
        List<String> listed = new ArrayList<>();
        String next = "";
        do {
            JobList page = cluster.protocols().jobs().jobs(pageSize, next, filter);
            page.jobs().forEach(job -> listed.add(0, job.job()));
            next = page.next();
            assertTrue(next.isEmpty() || page.jobs().size() == pageSize);
        } while (!next.isEmpty());
        assertEquals(
                IntStream.rangeClosed(FIRST, LAST)
                        .filter(numbers)
                        .mapToObj(number -> "j1-" + number)
                        .toList(),
                listed);
    }

    @Test
    void pagesHaveEachJobOnce() {
        assertListed(number -> true, 67, JobFilter.ALL);
    }

    @Test
    void filtersAreCombined() {
        assertListed(number -> number % 35 == 0, 3, JobFilter.of("ann", "failed", ""));
        assertListed(number -> false, 3, JobFilter.of("", "running", ""));
        assertEquals(
                "bad-filter",
                assertThrows(RondoException.class, () -> JobFilter.of("", "done", ""))
                        .code());
    }

    @Test
    void aDamagedIndexIsMadeAgain() throws IOException {
        write(INDEX, new byte[] {10, 99, 3});
        for (int round = 0; round < 3; round++) {
            long start = System.nanoTime();
            assertListed(number -> number == 961, 50, JobFilter.of("", "", "üBERSICHT 961."));
            System.out.println("searched in " + (System.nanoTime() - start) / 1_000_000 + " ms");
        }
        assertTrue(cluster.store().readAll(INDEX).length > 500);
    }

    @Test
    void noIndexIsKeptWhereUsersCouldForgeIt() {
        assertListed(number -> false, 50, JobFilter.of("nobody", "", ""));
        assertEquals(
                List.of("/.rondo/history"),
                cluster.store().list("/.rondo").stream()
                        .map(PathStatus::path)
                        .filter(path ->
                                cluster.store().directoryAdmin().summary(path).files() > 0)
                        .toList());
    }
}
