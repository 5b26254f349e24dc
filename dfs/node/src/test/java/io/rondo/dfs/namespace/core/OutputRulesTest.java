package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Guard.Condition;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.Target;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any output that can be reserved is either published or refused before the job's decision. */
class OutputRulesTest {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 60_000);

    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final NamespaceCore core = new NamespaceCore(1, SETTINGS);

    private NamespaceReply ask(NamespaceRequest request) {
        return NamespaceCores.ask(core, request, 1_000 + journal.size(), journal);
    }

    private String refused(NamespaceRequest request) {
        int records = journal.size();
        String code = assertThrows(RondoException.class, () -> ask(request)).code();
        assertEquals(records, journal.size());
        return code;
    }

    private static NamespaceRequest reserve(String job, boolean overwrite, String... outputs) {
        return new NamespaceRequest.Reserve(
                job,
                Arrays.stream(outputs).map(path -> new Target(path, overwrite)).toList());
    }

    private void create(String path) {
        ask(new NamespaceRequest.Create("c" + path, path, false, "me", 3, 64));
    }

    private void makeDirectories(String path) {
        ask(new NamespaceRequest.MakeDirectories("m" + journal.size(), path, "me"));
    }

    private void prepare(String job, String output) {
        ask(new NamespaceRequest.Prepare(job, output, List.of(), 0, 0));
    }

    private static NamespaceRequest publish(String job) {
        return new NamespaceRequest.Publish(job, new Guard(List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/out", "/out/", "//out", "/out/rejects", "/out//a/b/"})
    void equalOrNestedOutputsAreRefused(String other) {
        assertEquals("output-nested", refused(reserve("j", true, "/out-2", "/out", "/a", other)));
        assertEquals("output-nested", refused(reserve("j", true, other, "/out-2", "/out")));
    }

    @Test
    void separateOutputsAreAccepted() {
        ask(reserve("j", false, "/out", "/out-2", "/outer", "/o/ut"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "//",
                "/.rondo",
                "/.rondo/",
                "//.rondo/jobs/x",
                "/a/../b",
                "/a/.",
                "out",
                "",
                "/a/.snapshot/s",
                "/.snapshot",
                "/file/below"
            })
    void unusableOutputPathsAreRefused(String path) {
        create("/file");
        assertEquals("output-unusable", refused(reserve("j", true, path)));
        assertEquals("output-unusable", refused(reserve("j", true, "/" + "n".repeat(2_000))));
        assertEquals("output-unusable", refused(reserve("j", true, "/n".repeat(2_000))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/out", "//out/", "/out/sub", "/"})
    void anOverlapWithAnotherJobsOutputIsRefused(String path) {
        ask(reserve("j1", false, "/out//"));
        String code = refused(reserve("j2", true, path));
        assertEquals(path.equals("/") ? "output-unusable" : "output-reserved", code);
    }

    /** Paths are journaled in one form, so that votes match outputs. */
    @Test
    void superfluousSlashesInAnOutputPathAreIgnored() {
        ask(reserve("j", false, "/a//out/"));
        prepare("j", "//a/out");
        ask(publish("j"));
        NamespaceReply.Status status = (NamespaceReply.Status) ask(new NamespaceRequest.Stat("/a/out"));
        assertEquals("/a/out", status.status().orElseThrow().path());
    }

    /** In the trash its name gets a number in front, and is shortened if it becomes too long. */
    @ParameterizedTest
    @ValueSource(strings = {"", "a"})
    void anOutputWithAVeryLongNameIsReplaced(String first) {
        String output = "/" + first + "😀".repeat(499);
        for (int run = 0; run < 2; run++) {
            ask(reserve("j" + run, true, output));
            prepare("j" + run, output);
            ask(publish("j" + run));
        }
        NamespaceReply.Listing trash =
                (NamespaceReply.Listing) ask(new NamespaceRequest.ListDirectory("/.rondo/trash", "", false));
        String kept = trash.entries().get(0).status().path();
        ask(new NamespaceRequest.Rename("back", kept, "/back"));
        NamespaceCore successor = new NamespaceCore(2, SETTINGS);
        NamespaceCores.restore(successor, core);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(successor));
    }

    /** ZooKeeper would reject the entry of the journal, which would end the leader's term. */
    @Test
    void aGuardThatZooKeeperWouldRejectIsRefused() {
        ask(reserve("j", false, "/out"));
        prepare("j", "/out");
        List<Condition> bad = List.of(
                new Condition.EpochIs("jobmaster", 1L << 40),
                new Condition.EpochIs("jobmaster", -1),
                new Condition.EpochIs("../journal", 1),
                new Condition.WriteOnce("", new byte[1]),
                new Condition.WriteOnce("a\0b", new byte[1]),
                new Condition.WriteOnce("c".repeat(1_000), new byte[1]),
                new Condition.WriteOnce("cell", new byte[2 << 20]));
        for (Condition condition : bad) {
            assertEquals(
                    "bad-request",
                    refused(new NamespaceRequest.Publish("j", new Guard(List.of(condition)))),
                    condition::toString);
        }
        List<Condition> many = Collections.nCopies(100_000, new Condition.EpochIs("jobmaster", 1));
        assertEquals("bad-request", refused(new NamespaceRequest.Publish("j", new Guard(many))));
    }

    /** The leader reads the manifest into memory, so a client must not be able to choose its size. */
    @Test
    void anOutputWithAHugeManifestStaysSealed() {
        ask(reserve("j", false, "/out"));
        ChunkRef list = new ChunkRef(new ChunkId("i1", 0, 1, 1), 8L << 30, 0);
        ask(new NamespaceRequest.Prepare("j", "/out", List.of(list), 5, 5));
        ask(publish("j"));
        assertEquals("sealed-directory", refused(new NamespaceRequest.Delete("d", "/out/part", false)));
    }

    @Test
    void anOutputIsOpenedOnlyIfItsFilesFitIntoTheLeadersMemory() {
        ask(reserve("j", false, "/out"));
        ask(new NamespaceRequest.Prepare("j", "/out", List.of(), 500_000, 5));
        ask(publish("j"));
        SealedDirectory out =
                (SealedDirectory) core.state().tree.inode(StorePath.of("/out")).orElseThrow();
        SealedRules small = new SealedRules(core.state(), 200L << 20);
        RondoException refused = assertThrows(RondoException.class, () -> small.open(out, 5));
        assertEquals("sealed-directory", refused.code());
        assertTrue(refused.getMessage().contains("RONDO_HEAP_MB"), refused::getMessage);
        assertEquals(
                1,
                new SealedRules(core.state(), 512L << 20).open(out, 5).effects().size());
    }

    @Test
    void outputsAreCheckedAgainBeforeTheDecision() {
        ask(reserve("below-a-file", false, "/d/out"));
        prepare("below-a-file", "/d/out");
        create("/d");
        assertEquals("output-unusable", refused(publish("below-a-file")));

        makeDirectories("/old");
        ask(reserve("captured", true, "/old"));
        prepare("captured", "/old");
        ask(new NamespaceRequest.TakeSnapshot("s", "/old", "s"));
        assertEquals("output-unusable", refused(publish("captured")), "the directory to replace has a snapshot");
        ask(new NamespaceRequest.DropSnapshot("d", "/old", "s"));
        ask(publish("captured"));

        makeDirectories("/other");
        ask(reserve("a-file-now", true, "/other"));
        ask(new NamespaceRequest.Delete("x", "/other", true));
        create("/other");
        assertEquals("output-exists", refused(new NamespaceRequest.Prepare("a-file-now", "/other", List.of(), 0, 0)));
    }

    /** Every user may make entries in the engine's directory. */
    @Test
    void aFileInThePlaceOfTheTrashDoesNotBlockJobs() {
        create("/.rondo/trash");
        makeDirectories("/out");
        ask(reserve("j", true, "/out"));
        prepare("j", "/out");
        ask(publish("j"));
        NamespaceCore replayed = new NamespaceCore(2, SETTINGS);
        NamespaceCores.replay(replayed, journal);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(replayed));
    }

    @Test
    void aReplacedOutputWithALongNameCanBeRemovedFromTheTrash() {
        String name = "n".repeat(1_000);
        makeDirectories("/" + name);
        ask(reserve("j", true, "/" + name));
        prepare("j", "/" + name);
        ask(publish("j"));
        NamespaceReply.Listing trash =
                (NamespaceReply.Listing) ask(new NamespaceRequest.ListDirectory("/.rondo/trash", "", false));
        String path = trash.entries().get(0).status().path();
        assertEquals(new NamespaceReply.Done(true), ask(new NamespaceRequest.Delete("x", path, true)));
    }

    @Test
    void anOutputWithFewFilesInVeryManyDirectoriesStaysSealed() {
        ask(reserve("j", false, "/out"));
        ask(new NamespaceRequest.Prepare("j", "/out", List.of(), 100_000, 5, 3_200_000));
        ask(publish("j"));
        assertEquals("sealed-directory", refused(new NamespaceRequest.Delete("d", "/out/part", false)));
    }

    @Test
    void aTemporaryOutputIsPublishedOnlyInADirectoryOfItsOwner() {
        String directory = StorePath.TEMPORARY_DIRECTORY + "/workflow";
        makeDirectories(directory);
        ask(new NamespaceRequest.Reserve("j", List.of(new Target(directory + "/out", false)), "me"));
        prepare("j", directory + "/out");
        ask(new NamespaceRequest.Delete("d", directory, true));
        assertEquals("output-unusable", refused(publish("j")));
        ask(new NamespaceRequest.MakeDirectories("taken", directory, "eve"));
        assertEquals("output-unusable", refused(publish("j")));
    }
}
