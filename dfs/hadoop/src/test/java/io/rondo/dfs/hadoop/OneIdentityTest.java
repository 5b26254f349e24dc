package io.rondo.dfs.hadoop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.OutputTransactions;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options.HandleOpt;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathHandle;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.security.AccessControlException;
import org.apache.hadoop.util.ToolRunner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A store is the same under each of its spellings, and a file of a job's output is the same whether or not that is sealed. */
@Tag("slow")
class OneIdentityTest {
    private static final List<String> FILES = List.of("a-b", "a/x", "a/y", "c");

    private final String top = "/identity-" + UUID.randomUUID();
    private final Path out = new Path(top, "out");
    private RondoFileSystem fs;
    private String address;

    @BeforeEach
    void publishAnOutput() throws IOException {
        fs = (RondoFileSystem) new RondoContract(new Configuration()).getTestFileSystem();
        address = fs.getConf().get("rondo.cluster");
        OutputTransactions transactions = fs.store().transactions();
        String job = "job" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
        transactions.reserve(
                job, fs.store().user(), List.of(new OutputTransactions.Reservation(out.toString(), false)));
        List<SealedFile> files = new ArrayList<>();
        for (String name : FILES) {
            try (var file = transactions.write(job, name)) {
                file.write(name.getBytes(UTF_8), 0, name.length());
                files.add(file.finish());
            }
        }
        transactions.prepare(job, out.toString(), files);
        transactions.publish(job, fs.store().user(), new Guard(List.of()));
        transactions.finish(job);
    }

    private int shell(String... words) throws Exception {
        Configuration conf = new Configuration(fs.getConf());
        conf.set("fs.defaultFS", "rondo:///");
        return ToolRunner.run(conf, new StoreShell(), words);
    }

    private boolean isSealed() {
        try (RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, address, Settings.of(Map.of()))) {
            return new NamespaceClient(remote.addresses(), remote.rpc(), Duration.ofMinutes(1))
                            .call(new NamespaceRequest.Stat(out + "/c"))
                    instanceof NamespaceReply.Sealed;
        }
    }

    private void unseal() throws IOException {
        assertTrue(isSealed());
        fs.create(new Path(out, "_NOTES")).close();
    }

    private RondoFileStatus status(String name) throws IOException {
        return (RondoFileStatus) fs.getFileStatus(new Path(out, name));
    }

    private List<String> entries() throws IOException {
        List<String> entries = new ArrayList<>();
        for (String name : List.of("a", "a-b", "a/x", "a/y", "c")) {
            entries.add(status(name) + status(name).getEtag());
        }
        return entries;
    }

    private String read(PathHandle handle) throws IOException {
        try (var in = fs.open(handle)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Test
    void entriesKeepTheirAttributesAndEtags() throws IOException {
        List<String> published = entries();
        assertNotEquals(status("a/x").getEtag(), status("a/y").getEtag());
        fs.setPermission(out, new FsPermission("700"));
        fs.setOwner(out, "ada", "analysts");
        fs.setTimes(out, 1_000, 2_000);
        assertEquals(published, entries());
        unseal();
        assertEquals(published, entries());
    }

    @Test
    void aHandleFollowsItsFileOutOfASealedDirectory() throws IOException {
        PathHandle handle = fs.getPathHandle(status("a/x"), HandleOpt.content());
        long directory = status(".").inode();
        PathHandle ofEarlierRelease = new StorePathHandle(directory, "a/y", "", directory + ".1.3");
        assertEquals("a/x", read(handle));
        assertEquals("a/y", read(ofEarlierRelease));
        assertTrue(fs.rename(new Path(out, "a/x"), new Path(top, "moved")));
        assertTrue(fs.rename(new Path(out, "a/y"), new Path(out, "a/x")));
        assertEquals("a/x", read(handle));
    }

    @Test
    void aRecursiveChangeOfOwnerLeavesAnOutputSealed() throws Exception {
        assertEquals(0, shell("-chown", "bob", out.toString()));
        assertEquals(0, shell("-chown", "-R", "ada:analysts", top));
        FileStatus file = status("a/x");
        assertEquals("ada:analysts", file.getOwner() + ":" + file.getGroup());
        assertTrue(isSealed());
    }

    @Test
    void rightsInASealedDirectoryFollowTheEntriesOwnAttributes() throws Exception {
        assertEquals(0, shell("-chown", "-R", "ada", top));
        fs.setPermission(new Path(top), new FsPermission("777"));
        fs.setOwner(out, "bob", null);
        try (FileSystem ada = FileSystem.newInstance(fs.getUri(), fs.getConf(), "ada");
                FileSystem bob = FileSystem.newInstance(fs.getUri(), fs.getConf(), "bob")) {
            assertThrows(AccessControlException.class, () -> bob.delete(out, true));
            assertEquals(2, bob.listStatus(new Path(out, "a")).length);
            assertTrue(isSealed());
            assertTrue(ada.delete(new Path(out, "a/x"), false));
            assertThrows(AccessControlException.class, () -> ada.delete(new Path(out, "c"), false));
        }
    }

    @Test
    void theOwnerOfASealedDirectoryCannotTakeTheEntriesOfAnotherUser() throws Exception {
        List<String> published = entries();
        fs.setOwner(out, "ada", null);
        try (RondoFileSystem ada = (RondoFileSystem) FileSystem.newInstance(fs.getUri(), fs.getConf(), "ada")) {
            ada.store().setAttributesOfTop(out.toString(), new FileStore.AttributeChanges(-1, "ada", "", -1, -1));
        }
        assertEquals(published, entries());
    }

    @Test
    void aMoveIntoADirectoryNeedsNoRightToItsParent() throws Exception {
        assertEquals(0, shell("-chown", "-R", "ada", out.toString()));
        try (FileSystem ada = FileSystem.newInstance(fs.getUri(), fs.getConf(), "ada")) {
            assertTrue(ada.rename(new Path(out, "a/x"), out));
            assertThrows(AccessControlException.class, () -> ada.rename(new Path(out, "x"), new Path(top)));
        }
        assertTrue(status("x").isFile());
    }

    @Test
    void allSpellingsNameOneFileSystem() throws Exception {
        String byName = "rondo://localhost" + address.substring(address.lastIndexOf(':'));
        assertTrue(fs.rename(out, new Path(byName + top + "/first")));
        try (FileSystem byAddress = FileSystem.newInstance(URI.create("rondo://" + address), fs.getConf())) {
            assertTrue(byAddress.rename(new Path("rondo:" + top + "/first"), new Path(top, "second")));
        }
        assertEquals(0, shell("-mv", top + "/second", "rondo://" + address + out));
        assertEquals(1, shell("-cp", "rondo://" + address + out, out + "/a"));
        assertEquals(FILES.size(), fs.getContentSummary(out).getFileCount());
        assertThrows(IllegalArgumentException.class, () -> fs.exists(new Path("rondo://127.0.0.1:1" + out)));
    }

    @Test
    void aCopyOntoItselfKeepsItsBytes() throws Exception {
        byte[] bytes = new byte[300_000];
        new Random(1).nextBytes(bytes);
        Path file = new Path(top, "file");
        Path witness = new Path(top, "witness");
        for (Path path : List.of(file, witness)) {
            try (var stream = fs.create(path)) {
                stream.write(bytes);
            }
        }
        assertEquals(0, shell("-cp", "-f", "-d", file.toString(), top));
        try (var source = fs.open(file);
                var target = fs.create(file, true)) {
            awaitDeletionOf(witness);
            source.transferTo(target);
        }
        assertArrayEquals(bytes, fs.store().readAll(file.toString()));

        try (var stream = fs.create(witness)) {
            stream.write(bytes);
        }
        URI byName = URI.create("rondo://localhost" + address.substring(address.lastIndexOf(':')));
        try (FileSystem otherConnection = FileSystem.newInstance(byName, fs.getConf());
                var source = fs.open(file);
                var target = otherConnection.create(file, true)) {
            awaitDeletionOf(witness);
            source.transferTo(target);
        }
        assertArrayEquals(bytes, fs.store().readAll(file.toString()));
    }

    /** Nodes delete chunks in the order in which their files were removed. */
    private void awaitDeletionOf(Path file) throws IOException {
        var store = fs.store();
        var chunk = store.listWithChunks(file.toString()).get(0).chunks().get(0);
        fs.delete(file, false);
        Conditions.until("the chunk is deleted", () -> {
            try {
                return store.readChunk(chunk).length == 0;
            } catch (RondoException gone) {
                return true;
            }
        });
    }
}
