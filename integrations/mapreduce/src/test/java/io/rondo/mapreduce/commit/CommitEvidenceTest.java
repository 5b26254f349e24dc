package io.rondo.mapreduce.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.base.disk.Disk;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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

    @Test
    void filesThatAppearInTheOutputAreNotReplaced() throws Exception {
        List<String> written = begin(false);
        Path other = Files.writeString(Files.createDirectory(output).resolve("part-0"), "another's");
        String refusal = assertThrows(IllegalPlan.class, () -> job.step().prepare(written))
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
        job.step().publish("ready");
        job.step().publish("ready");
        assertEquals(WRITTEN, StruckJob.files(output));
    }
}
