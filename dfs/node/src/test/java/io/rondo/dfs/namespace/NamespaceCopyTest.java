package io.rondo.dfs.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.disk.Disk;
import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.AccessControl;
import io.rondo.dfs.namespace.core.JournalFeed;
import io.rondo.dfs.namespace.core.NamespaceCommand;
import io.rondo.dfs.namespace.core.NamespaceCore;
import io.rondo.dfs.namespace.core.NamespaceSettings;
import io.rondo.dfs.node.copy.NamespaceCopy;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.CopySegment;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.PeerProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader's core sends a node its copy of the namespace, which is then damaged and read. */
class NamespaceCopyTest {
    @TempDir
    Path directory;

    private final InProcessNetwork rpc = new InProcessNetwork();
    private NamespaceCore core = newCore();
    private final CopyShipper shipper = new CopyShipper(
            rpc, follow -> (JournalFeed.Update) core.decide(follow, 1).reply(), Runnable::run);
    private NamespaceCopy copy;
    private Address address;
    private Path file;
    private int requests;

    private static NamespaceCore newCore() {
        return new NamespaceCore(1, new NamespaceSettings(1, 1_000).remembering(1));
    }

    @BeforeEach
    void start() {
        file = directory.resolve("namespace/copy");
        restart();
        RpcServices services = AccessControl.NONE
                .services()
                .on(
                        PeerProtocol.APPEND_COPY,
                        (segment, caller) -> answer(() -> {
                            copy.append(segment);
                            return new PeerProtocol.Accepted();
                        }))
                .on(PeerProtocol.READ_COPY, (read, caller) -> answer(() -> copy.read(read.offset())));
        address = rpc.serve(new Address(Address.IN_PROCESS, 0), services).address();
    }

    private static <A> CompletableFuture<A> answer(Callable<A> work) {
        try {
            return CompletableFuture.completedFuture(work.call());
        } catch (Exception e) {
            return CompletableFuture.failedFuture(RondoException.retryable("volume-failed", e.toString()));
        }
    }

    @AfterEach
    void stop() {
        rpc.close();
    }

    private void restart() {
        copy = new NamespaceCopy(List.of(directory), () -> List.of(directory), DiskOperations.REAL, false);
    }

    private void create(String path) {
        NamespaceRequest request = new NamespaceRequest.Create("r" + requests++, path, true, "me", 1, 64);
        core.decide(new NamespaceCommand.ClientRequest(request), 1).records().forEach(core::apply);
        core.commit();
    }

    private void ship() {
        shipper.ship(new NodeInfo("n", address.toString(), "", "", "", 1));
    }

    /** Returns -1 if there is no whole copy. */
    private long restoredFiles() throws IOException {
        Optional<CopySegment.Mark> end = copy.verify();
        return end.isEmpty()
                ? -1
                : CopyReader.read(rpc.client(address), end.get()).files();
    }

    @Test
    @Tag("full")
    void aDamagedOrCutCopyEndsAtTheLastMarkBeforeTheDamage() throws IOException {
        TreeMap<Long, Long> filesBySize = new TreeMap<>(Map.of(0L, -1L));
        for (long files = 1; files <= 3; files++) {
            create("/f" + files);
            ship();
            filesBySize.put(Files.size(file), files);
        }
        assertEquals(3, restoredFiles());
        byte[] whole = Files.readAllBytes(file);
        for (int at = 0; at < whole.length; at++) {
            long expected = filesBySize.floorEntry((long) at).getValue();
            byte[] damaged = whole.clone();
            damaged[at] ^= 16;
            Files.write(file, damaged);
            assertEquals(expected, restoredFiles(), "damaged at " + at);
            Files.write(file, Arrays.copyOf(whole, at));
            assertEquals(expected, restoredFiles(), "cut at " + at);
        }
    }

    @Test
    @Tag("full")
    void aCopyIsPrivateAndStaysSmall() throws IOException {
        String path = ("/" + "x".repeat(200)).repeat(10);
        for (long journaled = 0; journaled < 2 * CopyShipper.MIN_RECORD_BYTES; journaled += 200L * path.length()) {
            IntStream.range(0, 200).forEach(i -> create(path));
            ship();
            assertTrue(Files.size(file) < CopyShipper.MIN_RECORD_BYTES * 5 / 4);
        }
        assertEquals(1, restoredFiles());
        assertEquals(List.of(file), DiskOperations.REAL.list(file.getParent()));
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file.getParent())));
    }

    @Test
    void aCopyOfManySegmentsThatVanishesIsSentAgain() throws IOException {
        IntStream.range(0, 3_000).forEach(i -> create("/" + "x".repeat(200) + i));
        ship();
        assertTrue(Files.size(file) > 2 * CopySegment.FULL_BYTES);
        Disk.deleteTree(file.getParent());
        ship();
        ship();
        assertEquals(3_000, restoredFiles());
    }

    @Test
    void theCopyOfAShorterJournalReplacesNothing() throws IOException {
        create("/one");
        create("/two");
        ship();
        restart();
        core = newCore();
        create("/one");
        ship();
        assertEquals(2, restoredFiles());
        assertEquals(List.of(file), DiskOperations.REAL.list(file.getParent()));
    }
}
