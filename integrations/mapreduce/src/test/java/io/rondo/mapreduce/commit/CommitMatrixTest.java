package io.rondo.mapreduce.commit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.JobContext;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.lib.output.FileOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Cuts a commit off before each of its changes to the file system, or stalls it there until others have ended the job. */
class CommitMatrixTest {
    private static final Map<String, String> WRITTEN = Map.of(
            "part-0",
            "attempt 0",
            "sub/0-0",
            "attempt 0",
            "part-1",
            "attempt 1",
            "sub/1-1",
            "attempt 1",
            "_SUCCESS",
            "");

    @TempDir
    java.nio.file.Path directory;

    enum Kind {
        NEW_DIRECTORY,
        EXISTING_DIRECTORY,
        ALGORITHM_1,
        OWN_COMMIT_JOB,
        ABORTED
    }

    private enum Step {
        RESERVE,
        WRITE,
        PREPARE,
        PUBLISH,
        CLEAN
    }

    private static final class Death extends Error {
        private static final long serialVersionUID = 1;
    }

    /** Its {@code commitJob} fails when it is repeated after its last line. */
    public static final class Renaming extends TextOutputFormat<Object, Object> {
        @Override
        public synchronized OutputCommitter getOutputCommitter(TaskAttemptContext task) throws IOException {
            return new FileOutputCommitter(getOutputPath(task), task) {
                @Override
                public void commitJob(JobContext job) throws IOException {
                    super.commitJob(job);
                    FileSystem files = getOutputPath().getFileSystem(job.getConfiguration());
                    if (!files.rename(new Path(getOutputPath(), "part-0"), new Path(getOutputPath(), "first"))) {
                        throw new IOException("not renamed");
                    }
                }
            };
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NEW_DIRECTORY", "EXISTING_DIRECTORY"})
    @Tag("full")
    void theOutputIsWholeOrAbsentWhereverAStepDiesOrStalls(Kind kind) throws Exception {
        strikeEverywhere(kind);
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource(names = {"ALGORITHM_1", "OWN_COMMIT_JOB", "ABORTED"})
    void soItIsWithOtherCommittersAndEnds(Kind kind) throws Exception {
        strikeEverywhere(kind);
    }

    @Test
    void aJobThatIsAbortedWhileItsOnlyReservationStallsLeavesNothing() throws Exception {
        for (int point = 0; ; point++) {
            java.nio.file.Path parent = Files.createTempDirectory(directory, "trial");
            StruckJob job = new StruckJob(directory, StruckFileSystem.of(parent.resolve("out")), conf -> {});
            AtomicInteger untilAbort = new AtomicInteger(point);
            StruckFileSystem.BEFORE_CHANGE.set(() -> {
                if (untilAbort.getAndDecrement() == 0) {
                    assertDoesNotThrow(() -> job.step().clean(Optional.empty()));
                }
            });
            try {
                job.step().reserve();
            } catch (IOException | ConnectorRefusal late) {
                assertTrue(untilAbort.get() < 0, late::toString);
            } finally {
                StruckFileSystem.BEFORE_CHANGE.remove();
            }
            if (untilAbort.get() >= 0) {
                return;
            }
            assertEquals(List.of(), StruckJob.names(parent), "stalled at change " + point);
        }
    }

    private void strikeEverywhere(Kind kind) throws Exception {
        int changes = new Trial(kind, -1, false).run();
        for (int point = 0; point < changes; point++) {
            new Trial(kind, point, false).run();
            new Trial(kind, point, true).run();
        }
    }

    private final class Trial {
        private final Kind kind;
        private final int point;
        private final boolean stalls;
        private final java.nio.file.Path output;
        private final StruckJob job;
        private final Map<String, String> before;
        private final Map<String, String> after = new TreeMap<>(WRITTEN);
        private Step step;
        private int changes;
        private boolean aborted;
        private boolean ended;
        private List<String> written;
        private String prepared;

        Trial(Kind kind, int point, boolean stalls) throws IOException {
            this.kind = kind;
            this.point = point;
            this.stalls = stalls;
            this.aborted = kind == Kind.ABORTED;
            this.output = Files.createTempDirectory(directory, "trial").resolve("out");
            if (kind == Kind.EXISTING_DIRECTORY) {
                Files.writeString(Files.createDirectory(output).resolve("_partition.lst"), "keys");
            } else if (kind == Kind.OWN_COMMIT_JOB) {
                after.put("first", after.remove("part-0"));
            }
            before = StruckJob.files(output);
            after.putAll(before);
            job = new StruckJob(directory, StruckFileSystem.of(output), conf -> {
                if (kind == Kind.ALGORITHM_1 || kind == Kind.OWN_COMMIT_JOB) {
                    conf.setInt(FileOutputCommitter.FILEOUTPUTCOMMITTER_ALGORITHM_VERSION, 1);
                }
                if (kind == Kind.OWN_COMMIT_JOB) {
                    conf.set(MRJobConfig.OUTPUT_FORMAT_CLASS_ATTR, Renaming.class.getName());
                }
            });
        }

        /** Returns the number of changes at which it can be struck. */
        int run() throws Exception {
            StruckFileSystem.BEFORE_CHANGE.set(this::strike);
            try {
                goOnFrom(Step.RESERVE);
            } finally {
                StruckFileSystem.BEFORE_CHANGE.remove();
            }
            assertEquals(aborted ? before : after, StruckJob.files(output), this::toString);
            assertEquals(
                    aborted && before.isEmpty() ? List.of() : List.of("out"),
                    StruckJob.names(output.getParent()),
                    this::toString);
            return changes;
        }

        private void goOnFrom(Step first) throws Exception {
            for (Step each : List.of(Step.values()).subList(first.ordinal(), Step.values().length)) {
                step = each;
                try {
                    call(each);
                } catch (Death e) {
                    goOnFrom(each);
                } catch (IOException | RuntimeException e) {
                    boolean interrupted = kind == Kind.OWN_COMMIT_JOB
                            && String.valueOf(e.getMessage()).contains("commitJob was interrupted");
                    if (!ended && !interrupted) {
                        throw new AssertionError(toString(), e);
                    }
                    aborted |= !ended;
                }
                if (ended) {
                    return;
                }
            }
            ended = true;
        }

        private void call(Step called) throws Exception {
            switch (called) {
                case RESERVE -> job.step().reserve();
                case WRITE -> {
                    written = List.of(job.attempt(0, 0), job.attempt(1, 1));
                    job.attempt(0, 1);
                    job.attempt(1, 0);
                }
                case PREPARE -> prepared = job.step().prepare(written);
                case PUBLISH -> {
                    if (!aborted) {
                        job.step().publish(prepared);
                    }
                }
                case CLEAN -> job.step().clean(aborted ? Optional.empty() : Optional.of(prepared));
            }
        }

        private void strike() {
            Map<String, String> seen = StruckJob.files(output);
            boolean decided = !aborted && step.compareTo(Step.PUBLISH) >= 0;
            assertTrue(
                    seen.equals(before) || decided && (seen.isEmpty() || seen.equals(after)),
                    () -> this + " shows " + seen);
            if (step == Step.WRITE || changes++ != point) {
                return;
            } else if (!stalls) {
                throw new Death();
            }
            try {
                goOnFrom(step);
            } catch (Exception e) {
                throw new AssertionError(toString(), e);
            }
        }

        @Override
        public String toString() {
            return kind + (stalls ? " stalled" : " killed") + " at change " + point + ", now in " + step;
        }
    }
}
