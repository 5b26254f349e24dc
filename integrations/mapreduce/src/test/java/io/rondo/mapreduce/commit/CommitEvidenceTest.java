package io.rondo.mapreduce.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.Committer;
import io.rondo.base.disk.Disk;
import io.rondo.engine.executed.connector.OutputLost;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A step returns only if it has seen its effect. */
class CommitEvidenceTest {
    private static final Map<String, String> WRITTEN =
            Map.of("part-0", "attempt 0", "sub/0-0", "attempt 0", "_SUCCESS", "");

    @TempDir
    Path directory;

    private Path output;
    private StruckJob job;

    @AfterEach
    void heal() {
        StruckFileSystem.PRETENDS.remove();
        StruckFileSystem.BEFORE_CHANGE.remove();
    }

    private List<String> begin(boolean existing) throws Exception {
        output = Files.createTempDirectory(directory, "trial").resolve("out");
        if (existing) {
            Files.writeString(Files.createDirectory(output).resolve("_old"), "old");
        }
        job = new StruckJob(directory, StruckFileSystem.of(output), conf -> {});
        job.step().reserve();
        return List.of(job.attempt(0, 0));
    }

    static <T> T repeatedIfItFails(Callable<T> step) throws Exception {
        try {
            return step.call();
        } catch (IOException e) {
            return step.call();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void aRenameOrDeletionThatIsAcceptedWithoutEffectLosesNothing(boolean existing) throws Exception {
        AtomicInteger left = new AtomicInteger(-1);
        for (int change = 0; left.get() < 0; change++) {
            List<String> written = begin(existing);
            Map<String, String> expected = new TreeMap<>(StruckJob.files(output));
            expected.putAll(WRITTEN);
            left.set(change);
            StruckFileSystem.PRETENDS.set(() -> left.getAndDecrement() == 0);
            String receipt = repeatedIfItFails(() -> job.step().prepare(written));
            repeatedIfItFails(() -> {
                job.step().publish(receipt);
                return null;
            });
            assertEquals(expected, StruckJob.files(output), "change " + change);
            repeatedIfItFails(() -> {
                job.step().clean(Optional.of(receipt));
                return null;
            });
            heal();
            assertEquals(expected, StruckJob.files(output), "change " + change);
            assertEquals(List.of("out"), StruckJob.names(output.getParent()), "change " + change);
        }
    }

    @Test
    void aDirectoryThatWasThereIsNotTakenForThePublishedFiles() throws Exception {
        List<String> written = begin(true);
        String receipt = job.step().prepare(written);
        for (String name : StruckJob.names(output.getParent())) {
            if (name.startsWith(".")) {
                Disk.deleteTree(output.resolveSibling(name));
            }
        }
        assertThrows(FileNotFoundException.class, () -> job.step().publish(receipt));
    }

    private Path hidden(String ending) throws IOException {
        try (Stream<Path> tree = Files.walk(output.getParent())) {
            return tree.filter(path -> path.endsWith(ending)).findFirst().orElseThrow();
        }
    }

    @ParameterizedTest
    @CsvSource({"part-0, false, false", "sub/0-0, false, false", "sub/0-0, true, false", "sub/0-0, true, true"})
    void nothingIsPublishedIfAPreparedFileIsLostOrCut(String file, boolean existing, boolean cut) throws Exception {
        List<String> written = begin(existing);
        Map<String, String> before = StruckJob.files(output);
        String receipt = job.step().prepare(written);
        if (cut) {
            Files.writeString(hidden("ready/" + file), "att");
        } else {
            Files.delete(hidden("ready/" + file));
        }
        String refusal = assertThrows(
                        FileNotFoundException.class, () -> job.step().publish(receipt))
                .getMessage();
        assertTrue(refusal.contains(file), refusal);
        assertEquals(before, StruckJob.files(output));

        Committer recovery = job.stepWithSinkOf(new StruckJob(directory, StruckFileSystem.of(output), conf -> {}));
        assertThrows(OutputLost.class, () -> recovery.publish(receipt));
        recovery.clean(Optional.of(receipt));
        assertEquals(before, StruckJob.files(output));
        assertEquals(existing ? List.of("out") : List.of(), StruckJob.names(output.getParent()));
    }

    @Test
    void aPublicationThatLosesAFileHalfWayWaitsForIt() throws Exception {
        List<String> written = begin(true);
        String receipt = job.step().prepare(written);
        Path first = hidden("ready/part-0");
        StruckFileSystem.BEFORE_CHANGE.set(() -> {
            if (!Files.exists(first)) {
                throw new IllegalStateException("killed");
            }
        });
        assertThrows(IllegalStateException.class, () -> job.step().publish(receipt));
        heal();
        Path second = hidden("ready/sub/0-0");
        Files.delete(second);

        Committer recovery = job.stepWithSinkOf(new StruckJob(directory, StruckFileSystem.of(output), conf -> {}));
        String refusal =
                assertThrows(IOException.class, () -> recovery.publish(receipt)).getMessage();
        assertTrue(refusal.contains(hidden("aside").toString()), refusal);
        assertEquals(Map.of("_old", "old", "part-0", "attempt 0"), StruckJob.files(hidden("aside")));

        Files.writeString(second, "attempt 0");
        recovery.publish(receipt);
        assertEquals(WRITTEN.size() + 1, StruckJob.files(output).size());
    }

    @Test
    void filesThatAppearInTheOutputAreNotReplaced() throws Exception {
        List<String> written = begin(false);
        Path other = Files.writeString(Files.createDirectory(output).resolve("part-0"), "another's");
        String refusal = assertThrows(ConnectorRefusal.class, () -> job.step().prepare(written))
                .getMessage();
        assertTrue(refusal.contains("has appeared while the job ran"), refusal);

        Files.delete(other);
        String receipt = job.step().prepare(written);
        Files.writeString(other, "another's");
        assertThrows(IOException.class, () -> job.step().publish(receipt));
        assertEquals(Map.of("part-0", "another's"), StruckJob.files(output));

        Files.delete(other);
        job.step().publish(receipt);
        assertEquals(WRITTEN, StruckJob.files(output));
    }

    @Test
    void theReceiptOfAnEarlierReleaseIsPublished() throws Exception {
        List<String> written = begin(false);
        job.step().prepare(written);
        for (String name : StruckJob.names(output.getParent())) {
            if (name.endsWith("-list")) { // which that release did not write
                Disk.deleteTree(output.resolveSibling(name));
            }
        }
        job.step().publish("ready");
        job.step().publish("ready");
        assertEquals(WRITTEN, StruckJob.files(output));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPrivateDirectoryAndItsNewFilesStayPrivateThoughItIsMadeAgainAfterACrash(boolean filled) throws Exception {
        Set<PosixFilePermission> closed = PosixFilePermissions.fromString("rwx------");
        output = Files.setPosixFilePermissions(Files.createDirectories(directory.resolve("data/out")), closed);
        job = new StruckJob(directory, new org.apache.hadoop.fs.Path("file:" + output), conf -> {});
        job.step().reserve();
        List<String> written = List.of(job.attempt(0, 0));
        Path work = output.resolveSibling(
                output.getParent().relativize(hidden("part-0")).getName(0));
        assertEquals(closed, Files.getPosixFilePermissions(work));
        String receipt = job.step().prepare(written);
        assertEquals(closed, Files.getPosixFilePermissions(hidden("ready")));
        assertEquals(closed, Files.getPosixFilePermissions(hidden("files").getParent()));
        Files.move(output, hidden("closed").resolveSibling("aside"));
        Files.createDirectories(filled ? output.resolve("_logs") : output);
        job.step().publish(receipt);
        assertEquals(closed, Files.getPosixFilePermissions(output));
        assertEquals(WRITTEN, StruckJob.files(output));
    }
}
