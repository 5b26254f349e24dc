package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.OutputTransactions;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.model.StorePath;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import io.rondo.jobmaster.server.core.StoreJob;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that what users put into the engine's directory neither holds up the master nor fills its heap. */
class UsersFilesTest {
    private static final String PROGRAMS = "/.rondo/artifacts-2026-01-01";
    private static final String TEMPORARY = StorePath.TEMPORARY_DIRECTORY + "/workflow";
    private static final String BLOCKED = JobSubmission.fileOf("blocked");
    private static final List<String> PATHS = List.of(
            TEMPORARY, PROGRAMS, PROGRAMS + "/blocked", PROGRAMS + "/jar", BLOCKED, JobSubmission.fileOf("old"));
    private static final byte[] MANIFEST = TaskManifest.WIRE.encode(new TaskManifest(
            null,
            List.of(new TaskManifest.OutputFiles(
                    0, List.of(new SealedFile("n".repeat(10_000), 0, 0, List.of())), List.of())),
            Map.of()));

    private final List<String> deleted = new ArrayList<>();
    private final StoreEffects effects = new StoreEffects(store(FileStore.class), null, 1 << 20);

    private <T> T store(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            return switch (method.getName()) {
                case "transactions" -> store(OutputTransactions.class);
                case "finish" -> null;
                case "readChunk" -> MANIFEST;
                case "list" -> list((String) args[0]);
                case "delete" -> delete((String) args[0]);
                default -> throw new AssertionError(method);
            };
        }));
    }

    private static List<PathStatus> list(String directory) {
        return PATHS.stream()
                .filter(path -> path.substring(0, path.lastIndexOf('/')).equals(directory))
                .map(path -> new PathStatus(path, 1, 1, true, 0, 0, 0, 0, 0, "u", "u", 0))
                .toList();
    }

    private boolean delete(String path) {
        if (path.equals(PROGRAMS) || path.endsWith("blocked")) {
            throw RondoException.user("has-snapshots", "expected by the test");
        }
        return deleted.add(path);
    }

    private static StoreJob job(int maps, long manifestBytes) {
        JobSubmission submission = new JobSubmission(
                "blocked",
                "n",
                "u",
                null,
                JobLevel.stamp("f"),
                BLOCKED,
                maps,
                0,
                List.of(new OutputTarget("out", "rondo:/out", false)),
                Map.of());
        ChunkRef manifest = new ChunkRef(new ChunkId("tj1-1", 0, 0, 0), manifestBytes, 0);
        return new StoreJob("j1-1", submission, Collections.nCopies(maps, manifest), Map.of());
    }

    @Test
    void aJobEndsThoughItsFileCannotBeDeleted() {
        assertEquals(new JobCommand.StoreDone("j1-1", OutputStep.CLEANED), effects.finish(job(1, 1)));
    }

    @Test
    void cleaningUpSkipsWhatCannotBeDeleted() {
        new ArtifactCleanup(store(FileStore.class), Set::of).remove(Long.MAX_VALUE);
        assertEquals(List.of(TEMPORARY, PROGRAMS + "/jar", JobSubmission.fileOf("old")), deleted);
    }

    @Test
    void theTemporaryOutputsOfASilentClientAreKeptForADay() {
        ArtifactCleanup cleanup = new ArtifactCleanup(store(FileStore.class), Set::of);
        cleanup.remove(Duration.ofHours(23).toMillis());
        assertFalse(deleted.contains(TEMPORARY));
        cleanup.remove(Duration.ofHours(25).toMillis());
        assertTrue(deleted.contains(TEMPORARY));
    }

    @Test
    void theStagedFilesOfAnUnfinishedJobOutliveItsClient() {
        new ArtifactCleanup(store(FileStore.class), () -> Set.of("rondo:" + TEMPORARY + "/staging/job_1_0001"))
                .remove(Long.MAX_VALUE);
        assertFalse(deleted.contains(TEMPORARY));
    }

    @Test
    void manifestsThatAreTooLargeFailTheJob() {
        assertEquals("manifest-too-large", ((JobCommand.StoreFailed) effects.prepare(job(1, 1 << 30))).code());
        assertEquals("job-too-large", ((JobCommand.StoreFailed) effects.prepare(job(100, MANIFEST.length))).code());
    }

    @Test
    void surplusSplitsAndOddHostsAreLeftOut() {
        InputSplit split = new InputSplit(0, List.of(new FileSlice("u", "", 0, 0, 0, List.of("a", "b".repeat(256)))));
        SplitHosts hosts = new SplitHosts(3);
        assertTrue(hosts.add(List.of(split, split)));
        assertFalse(hosts.add(List.of(split, split)));
        assertEquals(Collections.nCopies(3, List.of("a")), hosts.all());
    }
}
