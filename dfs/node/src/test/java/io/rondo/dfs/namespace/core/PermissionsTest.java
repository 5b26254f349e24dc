package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests HDFS's permission rules one by one. */
class PermissionsTest {
    private static final UserIdentity ROOT = new UserIdentity("root", List.of());
    private static final UserIdentity ANN = new UserIdentity("ann", List.of("staff"));
    private static final UserIdentity BOB = new UserIdentity("bob", List.of("staff"));
    private static final UserIdentity EVE = new UserIdentity("eve", List.of());
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 60_000, "root");

    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final NamespaceCore core = new NamespaceCore(1, SETTINGS);
    private int requests;

    private NamespaceReply as(UserIdentity who, NamespaceRequest request) {
        CommandResult<NamespaceRecord, NamespaceEffect> decision =
                core.decide(new NamespaceRequest.AsUser(who, request), journal.size());
        decision.records().forEach(record -> {
            journal.add(record);
            core.apply(record);
        });
        return (NamespaceReply) decision.reply();
    }

    private void refused(UserIdentity who, NamespaceRequest request) {
        byte[] before = NamespaceCores.snapshot(core);
        RondoException refused = assertThrows(RondoException.class, () -> as(who, request));
        assertEquals("access-denied", refused.code(), refused::getMessage);
        assertTrue(refused.getMessage().startsWith("Permission denied"), refused::getMessage);
        assertArrayEquals(before, NamespaceCores.snapshot(core), "a refused request changes nothing");
    }

    private String next() {
        return "r" + requests++;
    }

    private NamespaceRequest create(String path, UserIdentity owner, int mode) {
        return new NamespaceRequest.Create(next(), path, true, owner.user(), 3, 64, mode);
    }

    private static NamespaceRequest mode(String path, int mode) {
        return new NamespaceRequest.SetAttributes(
                path, mode, "", "", -1, -1, UUID.randomUUID().toString());
    }

    private static NamespaceRequest owner(String path, String owner, String group) {
        return new NamespaceRequest.SetAttributes(
                path, -1, owner, group, -1, -1, UUID.randomUUID().toString());
    }

    private NamespaceRequest delete(String path) {
        return new NamespaceRequest.Delete(next(), path, true);
    }

    private PathStatus status(String path) {
        return ((NamespaceReply.Status) as(ROOT, new NamespaceRequest.Stat(path)))
                .status()
                .orElseThrow();
    }

    @BeforeEach
    void homeOfAnn() {
        as(
                ROOT,
                new NamespaceRequest.MakeDirectories(
                        "/home/ann", "root", 0755, UUID.randomUUID().toString()));
        as(ROOT, owner("/home/ann", "ann", "staff"));
    }

    @Test
    void creatingNeedsWritePermissionOnTheDirectory() {
        as(ANN, create("/home/ann/f", ANN, 0644));
        assertEquals("ann", status("/home/ann/f").owner());
        assertEquals("staff", status("/home/ann/f").group(), "the directory's group");
        refused(BOB, create("/home/ann/g", BOB, 0644));
        refused(BOB, new NamespaceRequest.MakeDirectories(UUID.randomUUID().toString(), "/home/bob/deep", "bob"));
        refused(BOB, new NamespaceRequest.CheckAccess("/home/bob/deep", 2));
        refused(EVE, create("/home/ann/h", ANN, 0644));
        as(ANN, mode("/home/ann", 0775));
        as(BOB, create("/home/ann/g", BOB, 0644));
        refused(EVE, create("/home/ann/h", EVE, 0644));
    }

    @Test
    void readingAndWritingFollowTheMode() {
        as(ANN, create("/home/ann/f", ANN, 0640));
        as(BOB, new NamespaceRequest.Open("/home/ann/f"));
        refused(EVE, new NamespaceRequest.Open("/home/ann/f"));
        refused(EVE, new NamespaceRequest.OpenInode(status("/home/ann/f").inode(), "f"));
        refused(EVE, new NamespaceRequest.CheckAccess("/home/ann/f", 4));
        as(EVE, new NamespaceRequest.Stat("/home/ann/f"));
        refused(BOB, new NamespaceRequest.Append(next(), "/home/ann/f"));
        refused(
                BOB,
                new NamespaceRequest.FenceWriter(
                        "/home/ann/f", UUID.randomUUID().toString()));
        refused(
                BOB,
                new NamespaceRequest.SetAttributes(
                        "/home/ann/f", -1, "", "", 5, -1, UUID.randomUUID().toString()));
        as(ANN, mode("/home/ann/f", 0460));
        as(BOB, new NamespaceRequest.Append(next(), "/home/ann/f"));
        refused(ANN, new NamespaceRequest.Append(next(), "/home/ann/f")); // only the owner's bits count for the owner
    }

    private static ChunkRef chunk(long inode, int index) {
        return new ChunkRef(new ChunkId("i" + inode, index, 1, 1), 5, 5);
    }

    private NamespaceRequest addChunk(long inode, long generation, int index) {
        return new NamespaceRequest.AddChunks(next(), inode, generation, index, List.of(chunk(inode, index)), false);
    }

    /** A request of any type that names this file by its number. */
    private NamespaceRequest sample(Class<?> type, long inode) throws ReflectiveOperationException {
        Map<Class<?>, Object> values = Map.of(
                String.class,
                next(),
                long.class,
                1L,
                int.class,
                0,
                boolean.class,
                false,
                List.class,
                List.of(),
                ChunkRef.class,
                new ChunkRef(new ChunkId("i" + inode, 0, 2, 1), 5, 5));
        RecordComponent[] parts = type.getRecordComponents();
        Constructor<?> constructor = type.getDeclaredConstructor(
                Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new));
        return (NamespaceRequest) constructor.newInstance(Arrays.stream(parts)
                .map(part -> part.getName().equals("inode") ? inode : values.get(part.getType()))
                .toArray());
    }

    /** Looks at all types of requests, so that one that is added later is checked as well. */
    @Test
    void nobodyReadsOrWritesTheFileOfAnotherByItsNumber() throws ReflectiveOperationException {
        as(ANN, create("/home/ann/f", ANN, 0600));
        long inode = status("/home/ann/f").inode();
        as(ANN, addChunk(inode, 1, 0));
        Set<String> seen = new HashSet<>();
        for (Class<?> type : NamespaceRequest.class.getPermittedSubclasses()) {
            if (Arrays.stream(type.getRecordComponents())
                    .anyMatch(part -> part.getName().equals("inode"))) {
                refused(BOB, sample(type, inode));
                seen.add(type.getSimpleName());
            }
        }
        assertTrue(seen.containsAll(Set.of("OpenInode", "AddChunks", "ReplaceTail", "JoinChunks")), seen::toString);
        as(ANN, addChunk(inode, 1, 1));
    }

    @Test
    void anOutputReplacesOnlyWhatItsUserCouldRemove() {
        as(ANN, new NamespaceRequest.MakeDirectories("/home/ann/team/closed", "ann", 0700, next()));
        as(ANN, create("/home/ann/team/closed/f", ANN, 0600));
        as(ANN, mode("/home/ann", 0777));
        as(ANN, mode("/home/ann/team", 0777));
        NamespaceRequest replace =
                new NamespaceRequest.CheckAccess("/home/ann/team", NamespaceRequest.CheckAccess.REMOVE);
        refused(BOB, replace);
        as(ANN, replace);
    }

    @Test
    void theNumberOfAnOpenDirectoryOpensNothingInAClosedOneBelowIt() {
        as(ANN, create("/home/ann/f", ANN, 0644));
        as(ANN, mode("/home/ann", 0700));
        refused(BOB, new NamespaceRequest.OpenInode(status("/home").inode(), "ann/f"));
        as(ANN, new NamespaceRequest.OpenInode(status("/home").inode(), "ann/f"));
    }

    @Test
    void nothingInOrBelowAStickyDirectoryIsRemovedByADetour() {
        as(ANN, mode("/home/ann", 0777));
        as(ANN, new NamespaceRequest.MakeDirectories("/home/ann/sticky", "ann", 01777, next()));
        as(ANN, create("/home/ann/sticky/f", ANN, 0600));
        refused(EVE, new NamespaceRequest.Delete(next(), "/home/ann/sticky", true));
        as(ANN, create("/home/ann/sticky/implied/f", ANN, 0600));
        refused(EVE, new NamespaceRequest.Delete(next(), "/home/ann/sticky/implied/f", false));
        as(EVE, new NamespaceRequest.MakeDirectories(next(), "/.rondo/artifacts-0", "eve"));
        refused(EVE, new NamespaceRequest.Rename(next(), "/home/ann/sticky", "/.rondo/artifacts-0/x"));
    }

    @Test
    void aUserCannotInventHugeChunks() {
        as(ANN, create("/home/ann/f", ANN, 0600));
        long inode = status("/home/ann/f").inode();
        List<ChunkRef> huge = List.of(new ChunkRef(new ChunkId("i" + inode, 0, 1, 1), 1L << 50, 1));
        NamespaceRequest add = new NamespaceRequest.AddChunks(next(), inode, 1, 0, huge, false);
        assertEquals(
                "bad-request",
                assertThrows(RondoException.class, () -> as(ANN, add)).code());
    }

    @Test
    void aWriterGoesOnWhateverTheModeIsNow() {
        as(ANN, create("/home/ann/read-only", ANN, 0444));
        long inode = status("/home/ann/read-only").inode();
        as(ANN, addChunk(inode, 1, 0));
        as(ANN, create("/home/ann/shared", ANN, 0664));
        long shared = status("/home/ann/shared").inode();
        as(BOB, new NamespaceRequest.Append(next(), "/home/ann/shared"));
        as(ANN, mode("/home/ann/shared", 0600));
        as(ANN, mode("/home/ann", 0700));
        as(BOB, addChunk(shared, 2, 0));
        refused(EVE, addChunk(shared, 2, 1));
        as(BOB, new NamespaceRequest.AddChunks(next(), shared, 2, 1, List.of(), true));
        refused(BOB, addChunk(shared, 2, 1));
    }

    @Test
    void aListingHidesTheChunksOfUnreadableFiles() {
        as(ANN, create("/home/ann/f", ANN, 0600));
        long inode = status("/home/ann/f").inode();
        ChunkRef chunk = new ChunkRef(new ChunkId("i" + inode, 0, 1, 1), 5, 5);
        as(ANN, new NamespaceRequest.AddChunks(UUID.randomUUID().toString(), inode, 1, 0, List.of(chunk), true));
        NamespaceRequest list = new NamespaceRequest.ListDirectory("/home/ann", "", true);
        assertEquals(
                List.of(chunk),
                ((NamespaceReply.Listing) as(ANN, list)).entries().get(0).chunks());
        assertEquals(
                List.of(),
                ((NamespaceReply.Listing) as(BOB, list)).entries().get(0).chunks());
        as(ANN, mode("/home/ann", 0711));
        refused(BOB, list);
    }

    @Test
    void aDirectoryThatIsNotExecutableHidesAllBelowIt() {
        as(ANN, create("/home/ann/d/f", ANN, 0644));
        as(ANN, mode("/home/ann", 0700));
        for (NamespaceRequest request : List.of(
                new NamespaceRequest.Stat("/home/ann/d/f"),
                new NamespaceRequest.Open("/home/ann/d/f"),
                new NamespaceRequest.IsBeingWritten("/home/ann/d/f"),
                new NamespaceRequest.ListDirectory("/home/ann/d", "", false),
                new NamespaceRequest.Stat("/home/ann/nothing"))) {
            refused(BOB, request);
        }
        as(ANN, new NamespaceRequest.Open("/home/ann/d/f"));
    }

    @Test
    void removingNeedsPermissionOnAllDirectories() {
        as(ANN, create("/home/ann/f", ANN, 0666));
        refused(BOB, delete("/home/ann/f"));
        refused(BOB, new NamespaceRequest.Rename(next(), "/home/ann/f", "/home/ann/g"));
        as(
                ROOT,
                new NamespaceRequest.MakeDirectories(
                        "/home/ann/of-root/deep",
                        "root",
                        0755,
                        UUID.randomUUID().toString()));
        refused(ANN, delete("/home/ann/of-root")); // it contains a directory of another user
        as(ANN, new NamespaceRequest.Rename(next(), "/home/ann/of-root", "/home/ann/moved"));
        as(ROOT, delete("/home/ann/moved/deep"));
        as(ANN, delete("/home/ann/moved"));
        refused(ANN, new NamespaceRequest.Rename(next(), "/home/ann/f", "/f"));
        refused(ANN, new NamespaceRequest.Replace(next(), "/home/ann/f", "/home"));
        as(ANN, create("/home/ann/g", ANN, 0600));
        as(ANN, new NamespaceRequest.FenceWriter("/home/ann/f", next()));
        as(ANN, new NamespaceRequest.FenceWriter("/home/ann/g", next()));
        refused(BOB, new NamespaceRequest.Concat(next(), "/home/ann/f", List.of("/home/ann/g")));
        as(ANN, new NamespaceRequest.Concat(next(), "/home/ann/f", List.of("/home/ann/g")));
    }

    @Test
    void onlyOwnersRemoveFromAStickyDirectory() {
        as(ROOT, new NamespaceRequest.MakeDirectories(UUID.randomUUID().toString(), "/tmp", "root"));
        as(ROOT, mode("/tmp", 01777));
        as(ANN, create("/tmp/f", ANN, 0666));
        refused(BOB, delete("/tmp/f"));
        refused(BOB, new NamespaceRequest.Rename(next(), "/tmp/f", "/tmp/g"));
        as(BOB, create("/tmp/b", BOB, 0666));
        refused(BOB, new NamespaceRequest.Replace(next(), "/tmp/b", "/tmp/f"));
        as(ANN, delete("/tmp/f"));
    }

    @Test
    void onlyOwnersChangeModesAndOnlyTheSuperuserChangesOwners() {
        as(ANN, create("/home/ann/f", ANN, 0644));
        refused(BOB, mode("/home/ann/f", 0666));
        refused(BOB, owner("/home/ann/f", "bob", ""));
        refused(ANN, owner("/home/ann/f", "bob", ""));
        refused(ANN, owner("/home/ann/f", "", "wheel"));
        as(ANN, owner("/home/ann/f", "ann", "staff"));
        as(ROOT, owner("/home/ann/f", "bob", "wheel"));
        assertEquals("bob", status("/home/ann/f").owner());
        refused(EVE, new NamespaceRequest.SafeMode(NamespaceRequest.Switch.ON));
        as(EVE, new NamespaceRequest.SafeMode(NamespaceRequest.Switch.ASK));
        refused(EVE, new NamespaceRequest.SetWeight("n", 0));
        refused(EVE, new NamespaceRequest.Publish("t", new io.rondo.base.leader.Guard(List.of())));
        refused(EVE, new NamespaceRequest.AsUser(ROOT, delete("/home")));
        as(new UserIdentity("zoe", List.of(Permissions.SUPERGROUP)), delete("/home/ann/f"));
    }

    @Test
    void onlyOwnersTakeSnapshotsAndTheseKeepPermissions() {
        as(ANN, create("/home/ann/f", ANN, 0600));
        refused(BOB, new NamespaceRequest.TakeSnapshot(next(), "/home/ann", "s"));
        as(ANN, new NamespaceRequest.TakeSnapshot(next(), "/home/ann", "s"));
        as(ANN, mode("/home/ann/f", 0644));
        as(BOB, new NamespaceRequest.Open("/home/ann/f"));
        refused(BOB, new NamespaceRequest.Open("/home/ann/.snapshot/s/f"));
        as(ANN, new NamespaceRequest.Open("/home/ann/.snapshot/s/f"));
        refused(BOB, new NamespaceRequest.DropSnapshot(next(), "/home/ann", "s"));
        refused(
                ANN,
                new NamespaceRequest.SetQuota(
                        "/home/ann", 5, -1, UUID.randomUUID().toString()));
        as(EVE, new NamespaceRequest.Summarize("/home/ann"));
        as(ANN, mode("/home/ann", 0711));
        refused(EVE, new NamespaceRequest.Summarize("/home/ann"));
    }

    @Test
    void nobodyDeletesTheSnapshotOfALeader() {
        refused(ROOT, new NamespaceRequest.DiscardSnapshot(List.of(new ChunkId("skeeper-1", 0, 1, 1))));
        refused(ROOT, new NamespaceRequest.DiscardSnapshot(List.of(new ChunkId("s", 0, 1, 1))));
        List<ChunkId> ofAnExport = List.of(new ChunkId("sexport-1", 0, 1, 1));
        refused(ANN, new NamespaceRequest.DiscardSnapshot(ofAnExport));
        as(ROOT, new NamespaceRequest.DiscardSnapshot(ofAnExport));
    }

    @Test
    void usersSubmitJobsButCannotRemoveThoseOfOthers() {
        as(ANN, create("/.rondo/jobs/a", ANN, 0644));
        as(BOB, create("/.rondo/jobs/b", BOB, 0644));
        refused(BOB, delete("/.rondo/jobs/a"));
        as(BOB, delete("/.rondo/jobs/b"));
    }

    @Test
    void onlyTheEngineWritesTheHistoryOfJobs() {
        refused(BOB, create("/.rondo/history/9223372036854775807/9-x", BOB, 0644));
        as(ROOT, create("/.rondo/history/000/1-j", ROOT, 0644));
        refused(BOB, delete("/.rondo/history/000/1-j"));
        refused(BOB, delete("/.rondo/history"));
        as(ANN, create("/home/ann/f", ANN, 0644));
        refused(ANN, new NamespaceRequest.Rename(next(), "/home/ann/f", "/.rondo/history/000/2-j"));
        refused(BOB, create("/.rondo/trash/b", BOB, 0644));
    }

    @Test
    void aJobsOutputBelongsToItsSubmitter() {
        core.apply(
                new NamespaceRecord.Reserved("j", List.of(new NamespaceRequest.Target("/home/ann/out", false)), "ann"));
        core.apply(new NamespaceRecord.Prepared("j", "/home/ann/out", List.of(), 0, 0, 0));
        core.apply(new NamespaceRecord.Published("j", 5, 0, 0));
        assertEquals("ann", status("/home/ann/out").owner());
        refused(BOB, delete("/home/ann/out"));
        as(ANN, delete("/home/ann/out"));
    }

    @Test
    void anOpenFileInAClosedDirectoryIsNotWrittenByItsNumber() {
        as(ANN, mode("/home/ann", 0700));
        as(ANN, create("/home/ann/f", ANN, 0666));
        long inode = status("/home/ann/f").inode();

        refused(EVE, addChunk(inode, 1, 0));
        refused(EVE, new NamespaceRequest.GetWriteToken("i" + inode));
        as(ANN, addChunk(inode, 1, 0));
    }

    @Test
    void theManifestOfAnOutputIsOnlyForThoseWhoMayListIt() {
        core.apply(
                new NamespaceRecord.Reserved("j", List.of(new NamespaceRequest.Target("/home/ann/out", false)), "ann"));
        core.apply(new NamespaceRecord.Prepared("j", "/home/ann/out", List.of(), 0, 0, 0));
        core.apply(new NamespaceRecord.Published("j", 5, 0, 0));
        as(ANN, mode("/home/ann/out", 0711));
        as(ANN, new NamespaceRequest.TakeSnapshot(next(), "/home/ann", "s"));

        for (NamespaceRequest request : List.of(
                new NamespaceRequest.Stat("/home/ann/out/any"),
                new NamespaceRequest.Open("/home/ann/out/any"),
                new NamespaceRequest.ListDirectory("/home/ann/out/any", "", false),
                new NamespaceRequest.OpenInode(status("/home/ann/out").inode(), "any"))) {
            assertTrue(as(ANN, request) instanceof NamespaceReply.Sealed);
            Object reply =
                    core.decide(new NamespaceRequest.AsUser(EVE, request), 9).reply();
            assertEquals("being-unsealed", ((RondoException) reply).code());
        }
        refused(EVE, new NamespaceRequest.Stat("/home/ann/.snapshot/s/out/any"));
    }
}
