package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import io.rondo.testing.Rounds;
import io.rondo.testing.disk.LiveFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All acknowledged files are complete and correct, although storage nodes are killed and paused, disks run full,
 * bits on them flip and an operator has mishaps during writes and reads. After a scrub, the reported health equals a count
 * of the disks. {@code -Drondo.rounds=N} sets the number of rounds, {@code
 * -Drondo.minutes=N} the longest time, and {@code -Drondo.seed=N} the faults.
 */
@Tag("full")
class StoreFaultsTest {
    private static final int ROUNDS = Integer.getInteger("rondo.rounds", Rounds.of(3, 9));
    /** No round starts later than this many minutes after the first. */
    private static final long MINUTES = Long.getLong("rondo.minutes", 600);

    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int TOLD_AFTER = 20;
    private static final int NODES = 4;
    private static final int WRITERS = 2;
    private static final int READERS = 2;
    private static final int MAX_FILES = 80; // of each writer
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    private final Random random = new Random(SEED);
    private final Map<String, byte[]> acknowledged = new ConcurrentHashMap<>();
    private final AtomicBoolean over = new AtomicBoolean();
    private final AtomicReference<Throwable> wrong = new AtomicReference<>();
    private final AtomicInteger written = new AtomicInteger();
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger refusedReads = new AtomicInteger();
    private final AtomicInteger failedWrites = new AtomicInteger();
    private final Set<String> flipped = new HashSet<>();
    /** The kinds of faults that are drawn before any is repeated. */
    private final List<Integer> kinds = new ArrayList<>();

    private OperatorMishaps mishaps;

    /** Number of faults of each kind. */
    private final Map<String, Integer> faults = new TreeMap<>();
    /** Nodes with a small file system of their own, which can be filled. */
    private final Set<Integer> mounted = new TreeSet<>();

    private final Closer parts = new Closer();
    private ProcessCluster cluster;
    private RemoteStore remote;
    private NamespaceClient namespace;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        System.out.println("seed " + SEED);
        for (int node = 0; node < NODES; node++) {
            Path data = Files.createDirectories(directory.resolve("storage-" + node));
            if (run("mount", "-t", "tmpfs", "-o", "size=512m", "tmpfs", data.toString())) {
                mounted.add(node);
            }
        }
        Settings settings = Settings.of(Map.of(
                "rondo.chunk-size",
                "256k",
                "rondo.session-timeout",
                "3s",
                "rondo.dead-after",
                "4s",
                "rondo.disk-reserve",
                "16m"));
        cluster = parts.add(ProcessCluster.start(new MiniClusterSettings(directory, false, 1, NODES, 1, settings)));
        remote = parts.add(RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings));
        namespace = new NamespaceClient(remote.addresses(), remote.rpc(), TIMEOUT);
        mishaps = new OperatorMishaps(cluster, remote, directory, NODES, random, flipped);
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        parts.close();
        for (int node : mounted) {
            run("umount", directory.resolve("storage-" + node).toString());
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false; // the command does not exist on this machine
        }
    }

    private void write(String writer, int number, Random source) {
        byte[] content = new byte[source.nextInt(1_500_000)];
        source.nextBytes(content);
        String path = "/fire/" + writer + number;
        try {
            FileStore.StoreOutput out = remote.store().create(path, false);
            out.write(content, 0, content.length);
            out.close();
            acknowledged.put(path, content);
            written.incrementAndGet();
            String old = "/fire/" + writer + (number - MAX_FILES);
            if (acknowledged.remove(old) != null) {
                remote.store().delete(old, false);
            }
        } catch (IOException | RondoException e) {
            failedWrites.incrementAndGet(); // not acknowledged, so it may be lost
        }
    }

    private void read(Random source) {
        List<String> paths = List.copyOf(acknowledged.keySet());
        if (paths.isEmpty()) {
            return;
        }
        String path = paths.get(source.nextInt(paths.size()));
        try {
            byte[] expected = acknowledged.get(path);
            byte[] read = remote.store().readAll(path);
            reads.incrementAndGet();
            assertArrayEquals(expected, read, () -> path + ", seed " + SEED);
        } catch (RondoException e) {
            // the file was deleted, or too many nodes are down at the moment; the check at the end decides
            refusedReads.incrementAndGet();
        }
    }

    private Thread until(String name, IntConsumer step) {
        Thread thread = new Thread(
                () -> {
                    for (int i = 0; !over.get() && wrong.get() == null; i++) {
                        try {
                            step.accept(i);
                        } catch (Throwable e) {
                            wrong.compareAndSet(null, e);
                        }
                    }
                },
                name);
        thread.start();
        return thread;
    }

    private static void pause(int millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private void signal(String name, String process) throws IOException, InterruptedException {
        long pid = cluster.processes().get(process).pid();
        assertEquals(
                0,
                new ProcessBuilder("kill", "-" + name, Long.toString(pid))
                        .start()
                        .waitFor());
    }

    private void awaitWrites() {
        int before = written.get();
        Conditions.until("more files are written", () -> written.get() > before + 5 || wrong.get() != null);
    }

    private void fault() throws IOException, InterruptedException {
        int node = random.nextInt(NODES);
        if (kinds.isEmpty()) {
            IntStream.range(0, 9).forEach(kinds::add);
            Collections.shuffle(kinds, random);
        }
        switch (kinds.remove(0)) {
            case 0 -> {
                faults.merge("kills", 1, Integer::sum);
                cluster.kill("storage-" + node);
                pause(random.nextInt(7_000));
                cluster.startStorage(node);
            }
            case 1 -> {
                faults.merge("pauses", 1, Integer::sum);
                signal("STOP", "storage-" + node);
                pause(random.nextInt(7_000));
                signal("CONT", "storage-" + node);
            }
            case 2 -> fillDisk(node);
            case 3 -> faults.merge("deleted chunk files", mishaps.deleteChunkFiles(node), Integer::sum);
            case 4 -> faults.merge("chunks with all replicas damaged", mishaps.damageAllReplicas(), Integer::sum);
            case 5 -> {
                faults.merge("copied directories", 1, Integer::sum);
                mishaps.startOnCopy(node);
            }
            case 6 -> {
                faults.merge("restored directories", 1, Integer::sum);
                mishaps.restoreDirectory(node, this::awaitWrites);
            }
            case 7 -> {
                faults.merge("leaders with another setting", 1, Integer::sum);
                mishaps.leadWithOneReplica(node, this::awaitWrites);
            }
            default -> {
                faults.merge("flips", 1, Integer::sum);
                for (int i = 0; i < 10; i++) {
                    flipABit(directory.resolve("storage-" + node + "/chunks"));
                }
                pause(random.nextInt(1_000));
            }
        }
    }

    /** Fills a node's disk to the last byte, or only so far that the node accepts no more chunks. */
    private void fillDisk(int node) throws IOException {
        if (!mounted.contains(node)) {
            return; // the disk is shared with other programs
        }
        faults.merge("full disks", 1, Integer::sum);
        Path data = directory.resolve("storage-" + node);
        Path filler = data.resolve("filler");
        long left = random.nextBoolean() ? 0 : 8 << 20;
        byte[] piece = new byte[1 << 20];
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (Files.getFileStore(data).getUsableSpace() > left) {
                out.write(piece);
            }
        } catch (IOException e) {
            assertTrue(String.valueOf(e.getMessage()).contains("No space left"), e.toString());
        }
        pause(random.nextInt(3_000));
        Files.delete(filler);
    }

    /**
     * Flips a bit in a replica, but only in one replica of each chunk, since a chunk without a good replica cannot be
     * repaired.
     */
    private void flipABit(Path chunks) throws IOException {
        List<Path> files = LiveFiles.below(chunks)
                .filter(file -> file.getFileName().toString().startsWith("i"))
                .sorted()
                .toList();
        if (files.isEmpty()) {
            return;
        }
        Path file = files.get(random.nextInt(files.size()));
        if (!flipped.add(file.getFileName().toString())) {
            return;
        }
        try {
            byte[] bytes = Files.readAllBytes(file);
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, bytes, java.nio.file.StandardOpenOption.WRITE);
        } catch (NoSuchFileException e) {
            return; // the file was deleted or set aside in the meantime
        }
    }

    private void awaitHealed() {
        long begun = System.nanoTime();
        AtomicReference<StoreCheck.Result> last = new AtomicReference<>();
        Conditions.until(() -> "the store heals: " + last + ", seed " + SEED, () -> {
            last.set(StoreCheck.of(namespace, remote.store(), remote.rpc(), "/"));
            NamespaceReply.Ring ring = (NamespaceReply.Ring) namespace.call(new NamespaceRequest.DescribeRing());
            return last.get().healthy()
                    && ring.table().nodes().size() == NODES
                    && !ring.table().handingOff();
        });
        System.out.println("healed after " + (System.nanoTime() - begun) / 1_000_000 + " ms: "
                + last.get().chunks() + " chunks, " + last.get().bytes() + " bytes");
    }

    @Test
    void nothingAcknowledgedIsLostOrWrong() throws IOException, InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            String writer = "w" + i + "-";
            Random source = new Random(SEED + 1 + i);
            threads.add(until("writer", number -> {
                write(writer, number, source);
                pause(20);
            }));
        }
        for (int i = 0; i < READERS; i++) {
            Random chosen = new Random(SEED + 1 + WRITERS + i);
            threads.add(until("reader", number -> read(chosen)));
        }
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(MINUTES);
        awaitWrites();
        int rounds = 0;
        while (rounds < ROUNDS && wrong.get() == null && System.nanoTime() < end) {
            fault();
            rounds++;
            if (rounds % TOLD_AFTER == 0) {
                System.out.println(rounds + " rounds, so far " + counts());
            }
        }
        over.set(true);
        for (Thread thread : threads) {
            thread.join();
        }
        if (wrong.get() != null) {
            throw new AssertionError("seed " + SEED, wrong.get());
        }
        mishaps.scrubAndCompareHealthWithDisks();
        awaitHealed();
        long bytes = 0;
        for (Map.Entry<String, byte[]> file : acknowledged.entrySet()) {
            assertArrayEquals(file.getValue(), remote.store().readAll(file.getKey()), file.getKey() + ", seed " + SEED);
            bytes += file.getValue().length;
        }
        System.out.println(rounds + " rounds: " + acknowledged.size() + " files of " + bytes
                + " bytes are complete and correct, " + counts());
    }

    private String counts() {
        return written + " files acknowledged, " + reads + " reads correct, " + refusedReads + " refused, "
                + failedWrites + " writes failed, " + flipped.size() + " bits flipped, faults " + faults;
    }
}
