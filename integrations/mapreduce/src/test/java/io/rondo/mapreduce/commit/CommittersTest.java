package io.rondo.mapreduce.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.JobContext;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.lib.db.DBOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.NullOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.apache.hadoop.tools.mapred.CopyOutputFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls the steps of jobs with several kinds of committers and destinations. */
class CommittersTest {
    private static final List<String> CALLS = new ArrayList<>();

    @TempDir
    java.nio.file.Path directory;

    private java.nio.file.Path output;

    @BeforeEach
    void reset() {
        CALLS.clear();
        output = directory.resolve("a b%20/out");
    }

    private StruckJob job(Class<?> format) throws IOException {
        return new StruckJob(
                directory,
                new Path(output.toUri()),
                conf -> conf.set(MRJobConfig.OUTPUT_FORMAT_CLASS_ATTR, format.getName()));
    }

    private static String prepared(StruckJob job) throws Exception {
        job.step().reserve();
        return job.step().prepare(List.of(job.attempt(0, 0)));
    }

    private void assertWholeAndAlone() {
        assertEquals(
                Set.of("_SUCCESS", "part-0", "sub/0-0"), StruckJob.files(output).keySet());
        assertEquals(List.of("out"), StruckJob.names(output.getParent()));
    }

    @Test
    void ofTwoJobsForOneOutputOneIsRefusedAlsoAfterTheOtherHasEnded() throws Exception {
        StruckJob first = job(TextOutputFormat.class);
        StruckJob second = job(TextOutputFormat.class);
        StruckJob third = job(TextOutputFormat.class);
        String receipt = prepared(first);
        String refusal =
                assertThrows(ConnectorRefusal.class, second.step()::reserve).getMessage();
        assertTrue(refusal.contains("being written by the job " + first.staged.id()), refusal);
        second.step().clean(Optional.empty());
        first.step().publish(receipt);
        first.step().clean(Optional.of(receipt));
        assertTrue(assertThrows(ConnectorRefusal.class, third.step()::reserve)
                .getMessage()
                .contains("already exists"));
        third.step().clean(Optional.empty());
        assertThrows(IOException.class, () -> first.attempt(0, 1));
        assertWholeAndAlone();
    }

    @Test
    void theNextJobFinishesADeadOne() throws Exception {
        StruckJob dead = job(TextOutputFormat.class);
        String receipt = prepared(dead);
        StruckJob next = job(TextOutputFormat.class);
        FileUtil.fullyDelete(new File(dead.staged.directory().toUri().getPath()));
        dead.stepWithSinkOf(next).publish(receipt);
        dead.stepWithSinkOf(next).clean(Optional.of(receipt));
        assertWholeAndAlone();
    }

    /** Has a committer that knows nothing of files, and dies in its first {@code commitJob}. */
    public static final class Remembering extends NullOutputFormat<Object, Object> {
        @Override
        public OutputCommitter getOutputCommitter(TaskAttemptContext task) {
            return new OutputCommitter() {
                private final List<String> transactions = new ArrayList<>();

                @Override
                public void setupJob(JobContext job) {
                    transactions.add("t" + CALLS.size());
                    CALLS.add("setupJob");
                }

                @Override
                public void commitJob(JobContext job) {
                    CALLS.add("commitJob " + transactions);
                    if (job.getConfiguration().getBoolean("dies", false)) {
                        throw new IllegalStateException("killed");
                    }
                }

                @Override
                public void abortJob(JobContext job, JobStatus.State state) {
                    CALLS.add("abortJob " + transactions);
                }

                @Override
                public void setupTask(TaskAttemptContext attempt) {}

                @Override
                public boolean needsTaskCommit(TaskAttemptContext attempt) {
                    return false;
                }

                @Override
                public void commitTask(TaskAttemptContext attempt) {}

                @Override
                public void abortTask(TaskAttemptContext attempt) {}
            };
        }
    }

    @Test
    void aCommitterKeepsItsFieldsAndIsCalledOnce() throws Exception {
        StruckJob job = job(Remembering.class);
        job.step().reserve();
        job.step().reserve();
        job.step().prepare(List.of());
        String receipt = job.step().prepare(List.of());
        job.step().publish(receipt);
        job.step().clean(Optional.of(receipt));
        assertEquals(List.of("setupJob", "commitJob [t0]"), CALLS);
    }

    @Test
    void anInterruptedCommitJobThatIsNotRepeatableFailsTheJob() throws Exception {
        StruckJob job = new StruckJob(directory, new Path(output.toUri()), conf -> {
            conf.set(MRJobConfig.OUTPUT_FORMAT_CLASS_ATTR, Remembering.class.getName());
            conf.setBoolean("dies", true);
        });
        job.step().reserve();
        assertThrows(IllegalStateException.class, () -> job.step().prepare(List.of()));
        assertTrue(assertThrows(ConnectorRefusal.class, () -> job.step().prepare(List.of()))
                .getMessage()
                .contains("was interrupted"));
        job.step().clean(Optional.empty());
        job.step().clean(Optional.empty());
        assertEquals(List.of("setupJob", "commitJob [t0]", "abortJob [t0]"), CALLS);
    }

    public static final class OwnCommitTask extends TextOutputFormat<Object, Object> {
        @Override
        public synchronized OutputCommitter getOutputCommitter(TaskAttemptContext task) throws IOException {
            return new FileOutputCommitter(getOutputPath(task), task) {
                @Override
                public void commitTask(TaskAttemptContext attempt) throws IOException {
                    CALLS.add("commitTask " + attempt.getTaskAttemptID().getId());
                    super.commitTask(attempt);
                }
            };
        }
    }

    @Test
    void aReplacedAttemptMayNotCallItsOwnCommitTask() throws Exception {
        StruckJob job = job(OwnCommitTask.class);
        assertFalse(job.sink.allowsSpeculation());
        job.step().reserve();
        String written = job.attempt(0, 1);
        assertThrows(IOException.class, () -> job.attempt(0, 0));
        String receipt = job.step().prepare(List.of(written));
        assertFalse(Files.exists(output));
        job.step().publish(receipt);
        assertEquals(
                Set.of("_SUCCESS", "part-0", "sub/0-1"), StruckJob.files(output).keySet());
        assertEquals(List.of("commitTask 1"), CALLS);
    }

    public static class Adding extends TextOutputFormat<Object, Object> {
        @Override
        public void checkOutputSpecs(JobContext job) {}
    }

    public static final class Numbering extends Adding {
        @Override
        public Path getDefaultWorkFile(TaskAttemptContext task, String extension) throws IOException {
            return super.getDefaultWorkFile(task, extension);
        }
    }

    @Test
    void filesAreAddedToAnOutputAtOnceUnlessTheFormatMayLookAtIt() throws Exception {
        Files.writeString(Files.createDirectories(output.resolve("sub")).resolve("old"), "kept");
        assertTrue(warning(Numbering.class).contains("may need what is in"));
        StruckJob job = job(Adding.class);
        String receipt = prepared(job);
        assertEquals(Set.of("sub/old"), StruckJob.files(output).keySet());
        job.step().publish(receipt);
        job.step().clean(Optional.of(receipt));
        Files.delete(output.resolve("sub/old"));
        assertWholeAndAlone();
    }

    @Test
    void anAttemptWhoseFilesAreOutOfReachFails() throws Exception {
        StruckJob job = job(TextOutputFormat.class);
        job.step().reserve();
        File parent = output.getParent().toFile();
        assertThrows(
                IOException.class,
                () -> job.attempt(
                        0,
                        0,
                        () -> assertTrue(
                                parent.renameTo(directory.resolve("away").toFile()))));
    }

    @Test
    void aPathThatCannotBeExaminedIsNotTakenForMissing() throws Exception {
        Path root = new Path(directory.toUri());
        Directories files = new Directories(root, new Configuration());
        Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));
        Files.createFile(directory.resolve("file"));
        assertThrows(IOException.class, () -> files.exists(new Path(root, "loop/a")));
        assertFalse(files.exists(new Path(root, "file/a/b")));
    }

    @Test
    void aDirectoryStaysInPlaceWhileAnotherJobWritesBelowIt() throws Exception {
        StruckJob outer = job(Adding.class);
        String receipt = prepared(outer);
        StruckJob inner =
                new StruckJob(directory, new Path(output.resolve("x/b").toUri()), conf -> {});
        inner.step().reserve();
        try (WatchService watch = output.getFileSystem().newWatchService()) {
            WatchKey parent = output.getParent().register(watch, StandardWatchEventKinds.ENTRY_DELETE);
            outer.step().publish(receipt);
            Files.delete(Files.createFile(output.resolveSibling("last")));
            assertEquals(parent, watch.take());
            assertEquals("last", parent.pollEvents().get(0).context().toString());
        }
        outer.step().clean(Optional.of(receipt));
        inner.step().publish(inner.step().prepare(List.of(inner.attempt(0, 0))));
        assertTrue(StruckJob.files(output).keySet().containsAll(Set.of("part-0", "_SUCCESS", "x/b/part-0")));
    }

    @Test
    void aLateWorkerDoesNotBringAnEndedJobBack() throws Exception {
        StruckJob job = job(TextOutputFormat.class);
        File staging = new File(job.staged.directory().toUri().getPath());
        FileUtil.fullyDelete(staging);
        assertThrows(UncheckedIOException.class, () -> new HadoopOutput(job.staged));
        assertFalse(staging.exists());
    }

    private String warning(Class<?> format) throws IOException {
        CommitPlan plan = CommitPlan.of(job(format).staged);
        assertEquals(plan.warning().isEmpty(), plan.allowsSpeculation());
        return plan.warning().orElse("");
    }

    @Test
    void onlyAnOutputThatMayBeSeenInPartHasAWarning() throws Exception {
        assertEquals("", warning(TextOutputFormat.class));
        assertEquals("", warning(NullOutputFormat.class));
        assertTrue(warning(DBOutputFormat.class).contains("each task writes its part by itself"));
        assertTrue(warning(CopyOutputFormat.class).contains("CopyCommitter chooses its own paths"));
        assertTrue(warning(Remembering.class).contains("decides where and when"));
        Files.createSymbolicLink(Files.createDirectories(output.getParent()).resolve("out"), directory);
        assertTrue(warning(TextOutputFormat.class).contains("is a symbolic link"));
    }
}
