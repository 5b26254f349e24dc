package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.RingNode;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.Conditions;
import io.rondo.testing.clock.FastClock;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The store repairs itself: after a node was lost or came back, owners changed or replicas were damaged, each chunk
 * gets all its replicas again.
 */
@Tag("slow")
class HealingTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int FILES = 12;

    private final MiniClusterSettings shape = MiniClusterSettings.small()
            .with(Settings.of(Map.of("rondo.chunk-size", "100k", "rondo.dead-after", "20s")))
            .with(1, 4, 1);
    private final Random random = new Random(SEED);
    private final List<byte[]> contents = new ArrayList<>();
    private MiniCluster cluster;
    private String state = "";

    @BeforeEach
    void writeFiles() throws IOException {
        System.out.println("seed " + SEED);
        cluster = MiniCluster.startWithStoreClock(shape, new FastClock(10));
        for (int i = 0; i < FILES; i++) {
            byte[] content = new byte[random.nextInt(700_000)];
            random.nextBytes(content);
            contents.add(content);
            write("/data/f" + i, content);
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void write(String path, byte[] content) throws IOException {
        try (FileStore.StoreOutput out = cluster.store().create(path, false)) {
            out.write(content, 0, content.length);
        }
    }

    private void assertContents() {
        for (int i = 0; i < contents.size(); i++) {
            assertArrayEquals(contents.get(i), cluster.store().readAll("/data/f" + i), "file " + i + ", seed " + SEED);
        }
    }

    private void await(String what, BooleanSupplier reached) {
        assertDoesNotThrow(
                () -> Conditions.within(TIMEOUT).until(what, reached::getAsBoolean),
                () -> "seed " + SEED + ", last " + state);
    }

    private NamespaceReply.Ring ring() {
        return (NamespaceReply.Ring) cluster.protocols().namespace().call(new NamespaceRequest.DescribeRing());
    }

    private RingNode node(String id) {
        return ring().nodes().stream()
                .filter(node -> node.node().id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private String id(int number) throws IOException {
        return Files.readString(shape.data().resolve("storage-" + number + "/node-id"));
    }

    /** Waits until all replicas are on their owners, no slot is being handed over, and no other node has a replica. */
    private void awaitHealed(int nodes) {
        await("all replicas in place", () -> {
            StoreCheck.Result result = cluster.check("/");
            NamespaceReply.Ring ring = ring();
            state = result.findings() + " with " + ring.nodes();
            return result.healthy()
                    && ring.table().nodes().size() == nodes
                    && !ring.table().handingOff()
                    && result.replication() == 3;
        });
        await("no surplus replicas", () -> files().size() == 3 * chunks());
    }

    private long chunks() {
        return cluster.check("/").chunks();
    }

    /** Replicas of user files on all disks, also of stopped nodes. */
    private List<Path> files() {
        List<Path> found = new ArrayList<>();
        for (File node : shape.data().toFile().listFiles((directory, name) -> name.startsWith("storage-"))) {
            found.addAll(files(node.toPath()));
        }
        return found;
    }

    static List<Path> files(Path node) {
        List<Path> found = new ArrayList<>();
        File[] directories = node.resolve("chunks").toFile().listFiles();
        for (File directory : directories == null ? new File[0] : directories) {
            for (File chunk : directory.listFiles((parent, name) -> name.startsWith("i"))) {
                found.add(chunk.toPath());
            }
        }
        return found;
    }

    @Test
    @Tag("full")
    void chunksOfALostNodeAreReplicatedAgainAndItsStaleOnesDeleted() throws IOException {
        awaitHealed(4);
        int lost = random.nextInt(4);
        cluster.stopNode(lost);
        await("the node counts as lost", () -> ring().table().nodes().size() == 3);
        await(
                "all replicas in place",
                () -> cluster.check("/").healthy() && !ring().table().handingOff());
        assertContents();
        assertTrue(cluster.store().delete("/data/f0", false));
        contents.set(0, new byte[] {1, 2, 3});
        write("/data/f0", contents.get(0));
        cluster.startNode(lost);
        awaitHealed(4);
        assertContents();
        assertEquals(0, cluster.check("/").missing());
    }

    /** With one node, chunks have one replica. The others are made as soon as there are more nodes. */
    @Test
    @Tag("full")
    void chunksOfASingleNodeAreReplicatedOnceThereAreOthers() throws IOException {
        awaitHealed(4);
        int only = random.nextInt(4);
        for (int i = 0; i < 4; i++) {
            if (i != only) {
                cluster.stopNode(i);
            }
        }
        await("the others count as lost", () -> ring().table().nodes().size() == 1);
        contents.add(new byte[] {4, 5, 6});
        write("/data/f" + FILES, contents.get(FILES));
        for (int i = 0; i < 4; i++) {
            if (i != only) {
                cluster.startNode(i);
            }
        }
        awaitHealed(4);
        assertContents();
    }

    @Test
    void aDrainedNodeIsEmptyAndAJoinedOneIsFilled() throws IOException {
        cluster.startNode(4);
        awaitHealed(5);
        assertTrue(node(id(4)).health().chunks() > 0
                || files(shape.data().resolve("storage-4")).size() > 0);
        String drained = id(random.nextInt(5));
        cluster.protocols().namespace().call(new NamespaceRequest.SetWeight(drained, 0));
        await(
                "the node is empty",
                () -> node(drained).health().chunks() == 0 && !ring().table().handingOff());
        assertTrue(cluster.check("/").healthy());
        assertContents();
    }

    @Test
    void scrubbingFindsDamagedReplicasAndReplacesThem() throws IOException {
        awaitHealed(4);
        List<Path> replicas = files();
        Map<Path, byte[]> damaged = new HashMap<>();
        Map<Path, Integer> ofChunk = new HashMap<>();
        for (int i = 0; i < replicas.size(); i += 5) {
            Path replica = replicas.get(i);
            if (ofChunk.merge(replica.getFileName(), 1, Integer::sum) < 3) { // leaves one good replica of each chunk
                byte[] bytes = Files.readAllBytes(replica);
                damaged.put(replica, bytes.clone());
                bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
                Files.write(replica, bytes);
            }
        }
        cluster.scrub();
        awaitMended(damaged);
        awaitHealed(4);
        assertContents();
    }

    private void awaitMended(Map<Path, byte[]> replicas) {
        replicas.forEach((replica, bytes) -> await(replica + " is mended", () -> {
            try {
                return Arrays.equals(bytes, Files.readAllBytes(replica));
            } catch (IOException e) {
                return false; // it is in quarantine
            }
        }));
        await("no damage is reported", () -> ring().damagedReplicas() == 0);
    }

    /** Writes a file of one chunk with two blocks, and returns its replicas. */
    private List<Path> replicasOfNewFile() throws IOException {
        String path = "/data/f" + contents.size();
        byte[] content = new byte[100_000];
        random.nextBytes(content);
        contents.add(content);
        write(path, content);
        awaitHealed(4);
        String name = "i" + cluster.store().status(path).orElseThrow().inode() + "_";
        return files().stream()
                .filter(file -> file.getFileName().toString().startsWith(name))
                .toList();
    }

    private static void flip(Path replica, int... offsets) throws IOException {
        byte[] bytes = Files.readAllBytes(replica);
        IntStream.of(offsets).forEach(offset -> bytes[offset] ^= 1);
        Files.write(replica, bytes);
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path each : tree.toList()) {
                Files.copy(each, to.resolve(from.relativize(each)));
            }
        }
    }

    @Test
    void replicasThatAreAllDamagedAreReadAndMendedBlockByBlock() throws IOException {
        List<Path> read = replicasOfNewFile();
        List<Path> scrubbed = replicasOfNewFile();
        Map<Path, byte[]> whole = new HashMap<>();
        for (Path replica : files()) {
            whole.put(replica, Files.readAllBytes(replica));
        }
        flip(read.get(0), 10);
        flip(read.get(1), 70_000);
        flip(read.get(2), 20, 80_000);
        assertContents();

        // One replica keeps the first block, one the second, and one the checksums.
        Files.write(scrubbed.get(0), Arrays.copyOf(whole.get(scrubbed.get(0)), 66_000));
        flip(scrubbed.get(1), 10, 100_001);
        flip(scrubbed.get(2), 10, 70_000);
        cluster.scrub();
        awaitMended(whole);
        assertContents();
    }

    @Test
    @Tag("full")
    void lostChunksAreReportedUntilTheirFilesAreDeleted() throws IOException {
        List<Path> damaged = replicasOfNewFile();
        for (Path replica : replicasOfNewFile()) {
            Files.delete(replica);
        }
        await("the vanished chunk is lost", () -> Objects.equals(ring().lostChunks(), 1L));
        for (Path replica : damaged) {
            flip(replica, 70_000);
        }
        cluster.scrub();
        await("the damaged one too", () -> Objects.equals(ring().lostChunks(), 2L) && ring().damagedReplicas() == 3);
        try (FileStore.StoreInput in = cluster.store().open("/data/f" + FILES)) {
            byte[] intact = new byte[ChunkFile.BLOCK];
            in.read(0, intact, 0, intact.length);
            assertArrayEquals(Arrays.copyOf(contents.get(FILES), intact.length), intact);
        }
        cluster.store().delete("/data", true);
        await("nothing is reported", () -> !ring().hasLostChunks() && ring().damagedReplicas() == 0);
    }

    @Test
    @Tag("full")
    void vanishedFilesAndDirectoriesComeBackWithoutARestart() throws IOException {
        awaitHealed(4);
        for (Path replica : files(shape.data().resolve("storage-0"))) {
            Files.delete(replica);
        }
        for (String name : List.of("chunks", "incoming", "quarantine")) {
            Files.move(shape.data().resolve("storage-1/" + name), shape.data().resolve("removed-" + name));
        }
        awaitHealed(4);
        await(
                "the counts are those of the disks",
                () -> ring().nodes().stream()
                                .mapToLong(node -> node.health().chunks())
                                .sum()
                        == files().size());
        assertEquals("", node(id(1)).health().volumeFailures());
    }

    @Test
    void theLastGoodReplicaIsNotDroppedAsSurplus() throws IOException {
        awaitHealed(4);
        Set<Path> spared = new HashSet<>();
        for (Path replica : files()) {
            if (!spared.add(replica.getFileName())) {
                flip(replica, 0);
            }
        }
        cluster.protocols().namespace().call(new NamespaceRequest.SetReplication(1));
        await(
                "one replica is left",
                () -> files().size() == spared.size() && cluster.check("/").healthy());
        assertContents();
    }

    @Test
    void aSecondNodeOnACopiedDirectoryIsRefused() throws IOException {
        cluster.stopNode(3);
        copy(shape.data().resolve("storage-3"), shape.data().resolve("storage-4"));
        cluster.startNode(3);
        await("the node is back", () -> cluster.check("/").silentNodes().isEmpty());
        RondoException refused = assertThrows(RondoException.class, () -> cluster.startNode(4));
        assertTrue(refused.getMessage().contains("storage-4 is a copy"), refused::getMessage);

        cluster.stopNode(3);
        Disk.deleteTree(shape.data().resolve("storage-3"));
        cluster.startNode(4);
        awaitHealed(4);
    }

    /** A wiped node is a new, empty node, even at the same address. */
    @Test
    @Tag("full")
    void aWipedNodeJoinsAsANewOneAndIsFilled() throws IOException {
        int wiped = random.nextInt(4);
        String before = id(wiped);
        cluster.stopNode(wiped);
        Disk.deleteTree(shape.data().resolve("storage-" + wiped));
        cluster.startNode(wiped);
        await(
                "the old node counts as lost",
                () -> ring().table().nodes().stream()
                        .noneMatch(node -> node.id().equals(before)));
        awaitHealed(4);
        assertContents();
    }
}
