package io.rondo.commit.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Adding to a directory on a disk, with a crash or a pause before each change. */
class DirectoryMergeTest {
    private static final String ID = "8d1f";
    private static final Set<String> OLD = Set.of("d=1/old", "d=ä %25/old", "d=ä %25/below/old", "_SUCCESS");
    private static final List<String> NEW = List.of("d=ä %25/a-" + ID, "d=ä %25/b-" + ID, "d=3/a-" + ID);

    @TempDir
    Path temporary;

    private final OutputStorage disk = new LocalStorage();
    private Path destination;
    private Kept kept = Kept.ALL;

    private ForeignOutput output(OutputStorage storage) {
        OutputTarget target = new OutputTarget("out", destination.toUri().toString(), false, kept, false, true);
        return new ForeignOutput(storage, target, new ForeignOutput.Owner(ID, "j1-1"));
    }

    private void put(String path) throws IOException {
        Files.createDirectories(destination.resolve(path).getParent());
        Files.writeString(destination.resolve(path), "old");
    }

    private List<PrivateFile> reserved() throws IOException {
        destination = Files.createTempDirectory(temporary, "").resolve("out");
        for (String path : OLD) {
            put(path);
        }
        output(disk).reserve();
        List<PrivateFile> files = new ArrayList<>();
        for (String name : NEW) {
            String uri = output(disk).privateFile(new AttemptId("j1-1", StageKind.MAP.stage(), files.size(), 0), "0");
            Files.createFile(LocalStorage.path(uri));
            files.add(new PrivateFile(name, uri, 0, 0));
        }
        return files;
    }

    private void prepare() throws IOException {
        List<PrivateFile> files = reserved();
        output(disk).prepare(files, Map.of());
    }

    private Set<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(destination)) {
            return new TreeSet<>(all.filter(Files::isRegularFile)
                    .map(file -> destination.relativize(file).toString())
                    .toList());
        }
    }

    private Set<String> merged() {
        Set<String> all = new TreeSet<>(OLD);
        all.addAll(NEW);
        all.removeIf(path -> kept == Kept.OTHER_PARTITIONS && path.equals("d=ä %25/old"));
        return all;
    }

    private void finish() throws IOException {
        output(disk).publish();
        output(disk).clean();
    }

    private void assertMerged(String when) throws IOException {
        assertEquals(merged(), files(), when);
        assertTrue(Files.readString(destination.resolve("_SUCCESS")).contains(ID), when);
        try (Stream<Path> beside = Files.list(destination.getParent())) {
            assertEquals(List.of(destination), beside.toList(), when);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ALL", "OTHER_PARTITIONS"})
    @Tag("full")
    void aCrashAnywhereShowsNoPartAndLosesNothing(Kept mode) throws IOException {
        kept = mode;
        boolean crashed = true;
        for (int changes = 0; crashed; changes++) {
            prepare();
            String keptFile = destination.resolve("d=1/old").toUri().toString();
            String identity = disk.stat(keptFile).orElseThrow().identity();
            ForeignOutput dying = output(new CrashingStorage(disk, changes));
            try {
                dying.publish();
                dying.clean();
                crashed = false;
            } catch (CrashingStorage.Crash e) {
                assertTrue(!Files.exists(destination) || files().equals(OLD) || files().equals(merged()));
            }
            finish();
            assertMerged("after " + changes);
            assertEquals(identity, disk.stat(keptFile).orElseThrow().identity());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ALL", "OTHER_PARTITIONS"})
    @Tag("full")
    void aPublicationThatPausesAnywhereIsRepeatedAndThenDoesNoHarm(Kept mode) throws IOException {
        kept = mode;
        AtomicBoolean paused = new AtomicBoolean(true);
        for (int changes = 0; paused.getAndSet(false); changes++) {
            prepare();
            try {
                output(new CrashingStorage(disk, changes, () -> {
                            if (!paused.getAndSet(true)) {
                                finish();
                            }
                        }))
                        .publish();
                finish();
            } catch (IOException | RondoException e) {
                assertTrue(paused.get(), e.toString()); // nobody waits for a late step's report
            }
            assertMerged("after " + changes);
        }
    }

    @Test
    void cleaningPutsBackWhatALatePublicationHasSetAside() throws IOException {
        prepare();
        output(disk).publish();
        Files.move(destination, destination.resolveSibling(".out.rondo-adding-" + ID + "/out"));
        output(disk).clean();
        assertMerged("");
    }

    private Path setAside() throws IOException {
        return Files.move(destination, destination.resolveSibling(".out.rondo-adding-" + ID + "/out"));
    }

    @Test
    void anEmptyDirectoryThatAScriptHasMadeAfterACrashGivesWay() throws IOException {
        prepare();
        setAside();
        Files.createDirectory(destination);
        finish();
        assertMerged("");
    }

    @Test
    void aDirectoryWithFilesDoesNotGiveWayAndCleaningDeletesNeither() throws IOException {
        prepare();
        setAside();
        put("theirs");
        assertThrows(RondoException.class, output(disk)::publish);
        assertThrows(RondoException.class, output(disk)::clean);
        Files.delete(destination.resolve("theirs"));
        output(disk).clean();
        assertMerged("");
    }

    @Test
    void theNextJobSaysWhereTheFilesAre() throws IOException {
        prepare();
        Path aside = setAside();
        ForeignOutput next = new ForeignOutput(
                disk, new OutputTarget("out", destination.toUri().toString(), true), new ForeignOutput.Owner("2", "j"));
        String refusal = assertThrows(RondoException.class, next::reserve).getMessage();
        assertTrue(refusal.contains(aside.toString()), refusal);
    }

    @Test
    void replacedFilesAreNotShownToThoseWhomTheirDirectoryKeptOut() throws IOException {
        kept = Kept.OTHER_PARTITIONS;
        prepare();
        output(disk).publish();
        Path adding = destination.resolveSibling(".out.rondo-adding-" + ID);
        try (Stream<Path> all = Files.walk(adding)) {
            Path bin = all.filter(Files::isRegularFile).findAny().orElseThrow().getParent();
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(bin)));
        }
    }

    @Test
    void whatOthersChangeAfterThePreparationCounts() throws IOException {
        prepare();
        put("d=3/late");
        Files.delete(destination.resolve("d=1/old"));
        finish();
        assertTrue(files().contains("d=3/late") && files().containsAll(NEW));
        assertFalse(files().contains("d=1/old"));
    }

    @Test
    void anAbortLeavesTheDirectoryAsItWas() throws IOException {
        kept = Kept.OTHER_PARTITIONS;
        prepare();
        output(disk).clean();
        assertEquals(OLD, files());
    }

    @Test
    void aFileOrLinkInThePlaceOfAPartitionIsRefusedBeforeTheDecision() throws IOException {
        List<PrivateFile> files = reserved();
        put("d=3");
        assertEquals(
                "output-unusable",
                assertThrows(RondoException.class, () -> output(disk).prepare(files, Map.of()))
                        .code());
        Files.delete(destination.resolve("d=3"));
        Files.createSymbolicLink(destination.resolve("d=3"), destination.resolve("d=1"));
        assertEquals(
                "output-unusable",
                assertThrows(RondoException.class, () -> output(disk).prepare(files, Map.of()))
                        .code());
    }

    @Test
    void anObstacleAfterTheDecisionLeavesTheDirectoryVisible() throws IOException {
        prepare();
        put("d=3");
        assertEquals(
                "destination-in-the-way",
                assertThrows(RondoException.class, this::finish).code());
        Files.delete(destination.resolve("d=3"));
        assertEquals(OLD, files());
        finish();
        assertMerged("");
    }
}
