package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.OutputKind;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.Manifest;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.Target;
import io.rondo.dfs.protocol.UserIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Jobs that replace a directory, add to one, or write one file. The leader is replaced, from its journal and its snapshot, after every request. */
class AdditionTest {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 60_000);

    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final Map<List<ChunkRef>, Manifest> manifests = new HashMap<>();
    private NamespaceCore core = new NamespaceCore(1, SETTINGS);

    private NamespaceReply ask(NamespaceRequest request) {
        var decision = core.decide(request, 1_000);
        NamespaceCores.take(core, decision, journal);
        for (NamespaceEffect effect : decision.effects()) {
            var read = (NamespaceEffect.ReadManifest) effect;
            byte[] part = ManifestParts.of(Manifest.WIRE.encode(manifests.get(read.manifest())))
                    .get(0);
            var command = new NamespaceCommand.ManifestRead(read.directory(), read.manifest(), 0, 1, part);
            NamespaceCores.take(core, core.decide(command, 1_000), journal);
        }
        NamespaceCore replayed = new NamespaceCore(1, SETTINGS);
        NamespaceCores.replay(replayed, journal);
        core = new NamespaceCore(1, SETTINGS);
        NamespaceCores.restore(core, replayed);
        return decision.effects().isEmpty() ? (NamespaceReply) decision.reply() : ask(request);
    }

    private static NamespaceRequest reserve(String job, Kept kept, String user) {
        return new NamespaceRequest.Reserve(job, List.of(new Target("/out", !kept.any(), kept)), user);
    }

    private void prepare(String job, Kept kept, String... names) {
        ask(reserve(job, kept, "ann"));
        List<ChunkRef> manifest = List.of(new ChunkRef(new ChunkId("t" + job, 1, journal.size(), 1), 1, 1));
        manifests.put(
                manifest,
                new Manifest(Stream.concat(Stream.of("_SUCCESS"), Stream.of(names))
                        .map(name -> new SealedFile(name, 0, 0, List.of()))
                        .toList()));
        ask(new NamespaceRequest.Prepare(job, "/out", manifest, names.length + 1, 0));
    }

    private static NamespaceRequest publish(String job) {
        return new NamespaceRequest.Publish(job, new Guard(List.of()), "ann");
    }

    private void run(String job, Kept kept, String... names) {
        prepare(job, kept, names);
        ask(publish(job));
        ask(publish(job));
        ask(new NamespaceRequest.Finish(job));
        assertEquals(0, core.state().unsealing.parts().size());
    }

    private List<String> files(String path) {
        List<String> found = new ArrayList<>();
        for (var entry :
                ((NamespaceReply.Listing) ask(new NamespaceRequest.ListDirectory(path, "", false))).entries()) {
            String name = entry.status().path().substring(path.length() + 1);
            if (entry.status().directory()) {
                files(entry.status().path()).forEach(below -> found.add(name + "/" + below));
            } else {
                found.add(name);
            }
        }
        return found;
    }

    private void assertRefused(String code, NamespaceRequest request) {
        assertEquals(
                code, assertThrows(RondoException.class, () -> ask(request)).code());
    }

    @Test
    void onlyTheWrittenPartitionsAreReplacedAndSnapshotsAndTrashKeepThem() {
        run("a", Kept.ALL, "d=1/a", "d=2/a", "d=2/h=1/a");
        ask(new NamespaceRequest.TakeSnapshot("s", "/out", "s"));
        run("b", Kept.ALL, "d=2/b");
        run("c", Kept.OTHER_PARTITIONS, "d=2/c", "d=3/c");
        assertEquals(List.of("_SUCCESS", "d=1/a", "d=2/c", "d=2/h=1/a", "d=3/c"), files("/out"));
        assertEquals(
                List.of("d=2/a", "d=2/b"),
                files("/.rondo/trash").stream()
                        .map(path -> path.substring(path.indexOf('/') + 1))
                        .toList());
        assertEquals(4, ((NamespaceReply.Summary) ask(new NamespaceRequest.Summarize("/out/.snapshot/s"))).files());
    }

    @Test
    void theLastPreparationCountsAndSoDoesWhatOthersAddAfterIt() {
        run("a", Kept.NONE, "a");
        prepare("b", Kept.ALL, "lost");
        prepare("b", Kept.ALL, "b");
        ask(new NamespaceRequest.Create("c", "/out/late", false, "bob", 3, 64));
        ask(publish("b"));
        assertEquals(List.of("_SUCCESS", "a", "b", "late"), files("/out"));
    }

    @Test
    void quotasCountWhatIsAddedLessWhatIsReplaced() {
        run("a", Kept.NONE, "d=1/a");
        ask(new NamespaceRequest.SetQuota("/out/d=1", 2, -1, "q"));
        run("b", Kept.OTHER_PARTITIONS, "d=1/b");
        prepare("c", Kept.ALL, "d=1/c");
        assertRefused("name-quota-exceeded", publish("c"));
        ask(new NamespaceRequest.Finish("c"));
        assertEquals(0, core.state().unsealing.parts().size());
        assertEquals(List.of("_SUCCESS", "d=1/b"), files("/out"));
    }

    @Test
    void aPartitionOfAnotherUserOrAFileInItsPlaceRefusesTheDecision() {
        run("a", Kept.NONE, "d=1/a");
        prepare("b", Kept.ALL, "d=2/b");
        ask(new NamespaceRequest.Create("c", "/out/d=2", false, "bob", 3, 64));
        assertRefused("output-unusable", publish("b"));
        ask(new NamespaceRequest.Delete("d", "/out/d=2", false));
        ask(new NamespaceRequest.MakeDirectories("m", "/out/d=2", "bob"));
        var asAnn = new NamespaceRequest.AsJob(
                "b", new NamespaceRequest.AsUser(new UserIdentity("ann", List.of()), publish("b")));
        assertRefused("access-denied", asAnn);
        ask(new NamespaceRequest.Delete("e", "/out/d=2", true));
        ask(asAnn);
        assertEquals(List.of("_SUCCESS", "d=1/a", "d=2/b"), files("/out"));
    }

    private static NamespaceRequest reserveFile(String job, String path, boolean overwrite) {
        return new NamespaceRequest.Reserve(
                job, List.of(new Target(path, overwrite, Kept.NONE, OutputKind.FILE)), "ann");
    }

    private void prepareFile(String job, int length, String... names) {
        ask(reserveFile(job, "/out/a.csv", true));
        List<ChunkRef> manifest = List.of(new ChunkRef(new ChunkId("t" + job, 1, journal.size(), 1), 1, 1));
        List<ChunkRef> chunks = List.of(new ChunkRef(new ChunkId("t" + job, 2, journal.size(), 1), length, 1));
        manifests.put(
                manifest,
                new Manifest(Stream.of(names)
                        .map(name -> new SealedFile(name, length, 0, chunks))
                        .toList()));
        ask(new NamespaceRequest.Prepare(job, "/out/a.csv", manifest, names.length, length));
    }

    private long bytes(String path) {
        return ((NamespaceReply.Summary) ask(new NamespaceRequest.Summarize(path))).bytes();
    }

    @Test
    void aSingleFileTakesOneNameAndSnapshotsAndTrashKeepTheOneThatItReplaces() {
        ask(new NamespaceRequest.MakeDirectories("m", "/out", "ann"));
        ask(new NamespaceRequest.SetQuota("/out", 2, -1, "q"));
        prepareFile("a", 3, "part-r-00000.csv");
        assertEquals(List.of(), files("/out"));
        ask(publish("a"));
        ask(new NamespaceRequest.TakeSnapshot("s", "/out", "s"));
        prepareFile("b", 9, "lost");
        prepareFile("b", 5, "part-r-00000.csv");
        assertEquals(3, bytes("/out"));
        ask(publish("b"));
        ask(publish("b"));
        assertEquals(List.of("a.csv"), files("/out"));
        assertEquals(
                List.of(5L, 3L, 3L),
                Stream.of("/out", "/out/.snapshot/s", "/.rondo/trash")
                        .map(this::bytes)
                        .toList());
        assertEquals(0, core.state().unsealing.parts().size());

        assertRefused("output-exists", reserveFile("c", "/out/a.csv", false));
        assertRefused("output-exists", reserveFile("c", "/out", true));
        assertRefused(
                "output-exists", new NamespaceRequest.Reserve("c", List.of(new Target("/out/a.csv", true)), "ann"));
    }

    @Test
    void aManifestOfAnythingButOneFileRefusesTheDecision() {
        for (String[] names : new String[][] {{}, {"a", "b"}, {"d/a"}, {"a", "a"}}) {
            prepareFile("a", 1, names);
            assertRefused("output-unusable", publish("a"));
        }
    }

    private void protect(String path, String owner, int mode) {
        ask(new NamespaceRequest.SetAttributes(path, mode, owner, "finance", -1, -1, "p" + journal.size()));
    }

    private String protection(String path) {
        InodeAttributes of =
                core.state().tree.inode(StorePath.of(path)).orElseThrow().attributes();
        var summary = (NamespaceReply.Summary)
                core.decide(new NamespaceRequest.Summarize(path), 1_000).reply();
        return of.owner() + ":" + of.group() + " " + Integer.toOctalString(of.mode()) + " " + summary.nameQuota();
    }

    @ParameterizedTest
    @EnumSource
    void aDirectoryKeepsTheModeGroupAndQuotaThatItHasAtTheDecision(Kept kept) {
        run("a", Kept.NONE, "d=1/a");
        prepare("b", kept, "d=1/b");
        protect("/out", "ann", 01750);
        ask(new NamespaceRequest.SetQuota("/out", 9, -1, "q"));
        ask(publish("b"));
        assertEquals("ann:finance 1750 9", protection("/out"));
        run("c", kept, "d=1/c");
        ask(new NamespaceRequest.Create("unseals", "/out/more", false, "ann", 3, 64));
        assertEquals("ann:finance 1750 9", protection("/out"));
        assertEquals("ann:finance 644 -1", protection("/out/d=1/c"));
    }

    @Test
    void aSingleFileKeepsItsModeAndGroup() {
        ask(new NamespaceRequest.Create("c", "/out/a.csv", false, "ann", 3, 64));
        protect("/out/a.csv", "ann", 0640);
        prepareFile("a", 3, "part-r-00000.csv");
        ask(publish("a"));
        assertEquals("ann:finance 640 -1", protection("/out/a.csv"));
    }

    @Test
    void noPartitionAndNoFileIsOpenedByReplacingIt() {
        run("a", Kept.NONE, "d=1/a", "d=2/a");
        protect("/out/d=1", "ann", 0700);
        assertRefused("output-unusable", reserve("b", Kept.NONE, "ann"));
        protect("/out/d=2/a", "ann", 0640);
        run("c", Kept.OTHER_PARTITIONS, "d=1/c", "d=2/c");
        assertEquals("ann:finance 700 -1", protection("/out/d=1"));
        assertEquals("ann:finance 640 -1", protection("/out/d=2/c"));
        protect("/out", "ann", 0700);
        run("d", Kept.NONE, "d=1/d");
        assertEquals("ann:finance 700 -1", protection("/out"));
    }

    @Test
    void onlyTheSuperusersJobLeavesAnOutputToAnotherOwner() {
        run("a", Kept.NONE, "a");
        protect("/out", "bob", 0770);
        ask(reserve("b", Kept.NONE, SETTINGS.superuser()));
        run("b", Kept.NONE, "b");
        assertEquals("bob:finance 770 -1", protection("/out"));
        run("c", Kept.NONE, "c");
        assertEquals("ann:finance 770 -1", protection("/out"));
    }

    @Test
    void anOutputMustFitIntoTheQuotaOfTheDirectoryThatItReplaces() {
        run("a", Kept.NONE, "a", "b", "c");
        ask(new NamespaceRequest.SetQuota("/out", 3, -1, "q"));
        assertEquals(
                "name-quota-exceeded",
                assertThrows(RondoException.class, () -> prepare("b", Kept.NONE, "a", "b"))
                        .code());
        run("b", Kept.NONE, "a");
        assertEquals(
                "name-quota-exceeded",
                assertThrows(RondoException.class, () -> prepare("c", Kept.NONE, "a", "b"))
                        .code());
    }

    @Test
    void aReservationIsRefusedIfWhatStaysFillsAQuota() {
        prepareFile("a", 10, "part-r-00000.csv");
        ask(publish("a"));
        ask(new NamespaceRequest.SetQuota("/out", -1, 20, "q"));
        assertRefused("space-quota-exceeded", reserve("b", Kept.ALL, "ann"));
        assertRefused("space-quota-exceeded", reserveFile("b", "/out/b.csv", true));
        assertRefused(
                "space-quota-exceeded",
                new NamespaceRequest.Reserve("b", List.of(new Target("/out/x/y", false)), "ann"));
        ask(reserveFile("c", "/out/a.csv", true));
        ask(new NamespaceRequest.Finish("c"));
        run("d", Kept.OTHER_PARTITIONS, "d");
    }

    @Test
    void thePublicationOfAnEarlierReleaseIsReplayedAsItWasApplied() {
        run("a", Kept.NONE, "a");
        protect("/out", "ann", 0700);
        ask(new NamespaceRequest.SetQuota("/out", 9, -1, "q"));
        prepare("b", Kept.NONE, "b");
        core.apply(new NamespaceRecord.Published("b", 1_000, 0, 0));
        assertEquals("ann:supergroup 755 -1", protection("/out"));
    }
}
