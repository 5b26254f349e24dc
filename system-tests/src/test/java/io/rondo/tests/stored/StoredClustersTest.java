package io.rondo.tests.stored;

import static io.rondo.tests.stored.Fixture.names;
import static io.rondo.tests.stored.Fixture.rows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.examples.WordCount;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts a cluster on the directory of a minicluster that was stopped with three jobs. */
@Tag("slow")
@Isolated("all fixtures have one place")
class StoredClustersTest {
    /** Has counted the lines of {@code /words} into {@code /finished}. */
    private static final String FINISHED = "j1-1";

    /** Has counted them too, and has decided to commit. Its output, the local directory {@code decided}, is not there yet. */
    private static final String DECIDED = "j1-2";

    /**
     * Counts the lines of {@code /slow} into {@code /undecided}: "early" 200,000 times, and "held" once. One of its two
     * maps has ended. Nothing holds the other any longer.
     */
    private static final String UNDECIDED = "j1-3";

    private static final List<String> COUNTS = List.of("apple\t3", "pear\t1", "plum\t1");
    private static final String TWO_CHUNKS = "123456789\n".repeat(110_000);

    @RegisterExtension
    final Fixture fixture = new Fixture();

    @ParameterizedTest
    @EnumSource
    void allIsThereAndOnlyTheDecidedJobOfAnOlderReleaseIsPublished(Format format) throws IOException {
        Path place = fixture.unpack(format, "store");
        assertFalse(Files.exists(place.resolve("decided")));
        try (MiniCluster cluster = start(place)) {
            ClusterProtocol.Level level = upgrade(cluster, false);
            assertEquals(format == Format.NO_LEVEL ? level.newest() : format.ordinal(), level.finalised());
            assertWhole(cluster);
            assertPublished(cluster, place);
            if (format != Format.LEVEL_8) {
                assertMustBeSubmittedAgain(cluster);
            }
        }
    }

    @Test
    void theUndecidedJobOfTheLastReleaseStartsAgain() throws IOException {
        try (MiniCluster cluster = start(fixture.unpack(Format.LEVEL_8, "store"))) {
            JobStatus job = cluster.protocols().jobs().await(UNDECIDED, progress -> {});
            assertEquals(JobState.SUCCEEDED, job.state(), job::toString);
            assertTrue(job.note().contains("started again"), job::note);
            assertEquals(List.of("early\t200000", "held\t1"), storedRows(cluster.store(), "/undecided"));
        }
    }

    private static void assertMustBeSubmittedAgain(MiniCluster cluster) {
        JobStatus job = cluster.protocols().jobs().await(UNDECIDED, progress -> {});
        assertEquals(List.of(JobState.FAILED, "alice"), List.of(job.state(), job.user()));
        assertTrue(job.failure().message().contains("Submit it again"), job::toString);
        assertEquals(Optional.empty(), cluster.store().status("/undecided"));
        cluster.run(WordCount.class, 1, false, "rondo:/slow", "rondo:/undecided");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void allStaysAfterFinalisingAndCanBeChanged(Format format) throws IOException {
        Path place = fixture.unpack(format, "store");
        try (MiniCluster cluster = start(place)) {
            upgrade(cluster, true);
        }
        try (MiniCluster cluster = start(place)) {
            ClusterProtocol.Level level = upgrade(cluster, false);
            assertEquals(level.newest(), level.finalised());
            assertWhole(cluster);
            assertPublished(cluster, place);

            FileStore store = cluster.store();
            try (FileStore.StoreOutput file = store.append("/files/two-chunks")) {
                file.write("more".getBytes(UTF_8), 0, 4);
            }
            store.directoryAdmin().dropSnapshot("/files", "first");
            assertEquals(TWO_CHUNKS + "more", text(store, "/files/two-chunks"));
            cluster.run(WordCount.class, 1, true, "rondo:/words/2", "rondo:/finished");
            assertEquals(List.of("apple\t1", "plum\t1"), storedRows(store, "/finished"));
            assertTrue(cluster.check("/").healthy());
        }
    }

    /**
     * The fixtures age, so the history is kept as long as is allowed. Unfinished jobs go on only when the stopped worker
     * has timed out; if a busy machine makes the new one do so too, its work is repeated.
     */
    private static MiniCluster start(Path place) {
        Settings settings = Settings.of(Map.of("rondo.history", "100000h", "rondo.worker-timeout", "2s"));
        return MiniCluster.start(new MiniClusterSettings(place.resolve("cluster"), false, 1, 1, 1, settings));
    }

    private static ClusterProtocol.Level upgrade(MiniCluster cluster, boolean finalise) {
        Duration timeout = Duration.ofMinutes(1);
        RpcNetwork rpc = cluster.protocols().rpc(PeerRole.CLIENT);
        String node = rpc.client(cluster.master().orElseThrow())
                .await(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), timeout)
                .storage()
                .get(0);
        return rpc.client(Address.parse(node))
                .await(ClusterProtocol.UPGRADE, new ClusterProtocol.Upgrade(finalise), timeout);
    }

    private static void assertWhole(MiniCluster cluster) {
        FileStore store = cluster.store();
        assertEquals(
                Map.of("changed", "before\nafter\n", "empty", "", "Grüße 日本語", "greetings\n", "two-chunks", TWO_CHUNKS),
                files(store, "/files"));
        assertEquals(
                Map.of(
                        "changed", "before\n",
                        "removed", "removed\n",
                        "empty", "",
                        "Grüße 日本語", "greetings\n",
                        "two-chunks", TWO_CHUNKS),
                files(store, "/files/.snapshot/first"));
        PathStatus changed = store.status("/files/changed").orElseThrow();
        assertEquals(List.of("bob", "staff", 0640), List.of(changed.owner(), changed.group(), changed.mode()));

        assertEquals(
                List.of("_SUCCESS", "part-r-00000", "part-r-00001"),
                List.copyOf(files(store, "/finished").keySet()));
        assertEquals(COUNTS, storedRows(store, "/finished"));
        JobStatus finished = cluster.protocols().jobs().status(FINISHED);
        assertEquals(List.of(JobState.SUCCEEDED, "alice"), List.of(finished.state(), finished.user()));
        assertEquals(5L, finished.counters().get("rondo.map-input-records"), finished.counters()::toString);
        assertTrue(cluster.check("/files").healthy());
    }

    private static void assertPublished(MiniCluster cluster, Path place) throws IOException {
        JobStatus decided = cluster.protocols().jobs().await(DECIDED, progress -> {});
        assertEquals(JobState.SUCCEEDED, decided.state(), decided::toString);
        assertEquals(COUNTS, rows(place.resolve("decided")));
        assertEquals(List.of("cluster", "decided"), names(place));
    }

    private static List<String> storedRows(FileStore store, String output) {
        return files(store, output).entrySet().stream()
                .filter(file -> file.getKey().startsWith("part-"))
                .flatMap(file -> file.getValue().lines())
                .sorted()
                .toList();
    }

    /** The text of each file, sorted by name. */
    private static Map<String, String> files(FileStore store, String directory) {
        Map<String, String> files = new TreeMap<>();
        for (PathStatus file : store.list(directory)) {
            files.put(file.path().substring(directory.length() + 1), text(store, file.path()));
        }
        return files;
    }

    private static String text(FileStore store, String path) {
        return new String(store.readAll(path), UTF_8);
    }
}
