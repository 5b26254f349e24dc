package io.rondo.tests.limits;

import static io.rondo.tests.limits.TrialJobs.refused;
import static io.rondo.tests.limits.TrialJobs.refusedAtOnce;
import static io.rondo.tests.limits.TrialJobs.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Range;
import io.rondo.base.error.RondoException;
import io.rondo.cli.source.ProgramPacker;
import io.rondo.client.Job;
import io.rondo.client.Rondo;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.function.Executable;

/** The limits of jobs. */
final class JobTrials {
    private final TrialJobs jobs;

    JobTrials(TrialJobs jobs) {
        this.jobs = jobs;
    }

    void addTo(Map<String, Executable> trials) {
        trials.put("lookup", this::lookup);
        trials.put("counters", this::counters);
        trials.put("directory name", this::directoryName);
        trials.put("description", this::description);
        trials.put("collect", this::collect);
        trials.put("store path", this::storePath);
        trials.put("stages", () -> refused(() -> jobs.run("shuffles", 2_000), "too-many-stages", "500"));
        trials.put("slow stages", () -> jobs.run("shuffles", 498));
        trials.put(
                "maps in this heap", () -> refused(() -> jobs.run("maps", 999_999), "too-many-tasks", "RONDO_HEAP_MB"));
        for (String kind : List.of("maps", "reducers")) {
            trials.put(kind, () -> refused(() -> jobs.run(kind, 1_000_000_000), "too-many-tasks", "1000000"));
            trials.put("slow " + kind, () -> beginManyTasks(kind, 600_000)); // just below the limit of the job state
        }
        trials.put("job state", () -> refused(() -> jobs.run("reducers", 1_000_000), "job-too-large", "RONDO_HEAP_MB"));
        trials.put("program bytes", JobTrials::programBytes);
        trials.put("slow program files", JobTrials::programFiles);
        trials.put("slow directories", () -> {
            jobs.run("directories", 199_000);
            refusedAtOnce(() -> jobs.run("directories", 20_000_000), "directory-refused", "directories");
        });
    }

    private void lookup() throws Exception {
        assertEquals("10000\n", result(jobs.run("lookup", 17_000)));
        refusedAtOnce(() -> jobs.run("lookup", 50_000), "lookup-too-large", "TrialProgram.java:", "Use a join");
    }

    private void counters() throws Exception {
        jobs.run("counters", 200);
        refused(() -> jobs.run("counters", 100_000), "", "200 counters");
        jobs.run("job counters", 950);
        refused(() -> jobs.run("job counters", 100_000), "too-many-counters", "1000");
    }

    private void directoryName() throws Exception {
        String level = "x".repeat(255);
        for (String name : List.of(level, "x/".repeat(31) + "x", (level + "/").repeat(3) + level)) {
            jobs.run("name", name);
            refusedAtOnce(
                    () -> jobs.run("name", name.repeat(40)),
                    "directory-refused",
                    "255 bytes",
                    "32 levels",
                    "1024 bytes");
        }
    }

    private void description() throws Exception {
        jobs.run("argument", "x".repeat(45_000));
        refused(() -> jobs.run("argument", "x".repeat(5_000_000)), "submission-too-large", "48000");
    }

    private void collect() throws Exception {
        assertEquals(6_000, collect(6_000));
        refused(() -> collect(20_000), "result-too-large", "64 MiB");
    }

    private int collect(int values) throws Exception {
        return jobs.rondo()
                .collect(plan -> plan.read(Range.of(values, 1)).mapWithKey((n, none) -> {
                    byte[] bytes = new byte[10_000]; // random, since they are compressed
                    new SplittableRandom(n).nextBytes(bytes);
                    return bytes;
                }))
                .size();
    }

    private void storePath() throws Exception {
        String name = "/" + "x".repeat(99);
        toStore(name.repeat(78));
        refused(() -> toStore(name.repeat(400)), "bad-path", "8000");
        toStore("/x".repeat(990));
        refused(() -> toStore("/x".repeat(3_900)), "bad-path", "1000");
    }

    private void toStore(String path) throws Exception {
        jobs.rondo()
                .job(TrialProgram.class, "rondo:" + path, "maps", "1")
                .submit()
                .await();
    }

    /** The job is only begun, and has an engine of its own, which takes its state with it. */
    static void beginManyTasks(String kind, int tasks) throws Exception {
        try (Rondo own = Rondo.embedded(Map.of("rondo.slots", "2"))) {
            Job job = own.job(TrialProgram.class, "many-" + kind, kind, String.valueOf(tasks))
                    .submit();
            var begun = new CompletableFuture<Boolean>();
            job.onProgress(progress -> {
                if (progress.ended() || !progress.counters().isEmpty()) {
                    begun.complete(!progress.ended());
                }
            });
            assertTrue(begun.get());
            job.kill("It has begun.");
            refused(job::await, "killed");
        }
    }

    private static void programBytes() throws Exception {
        Path directory = programDirectory("heavy");
        try (var data = new RandomAccessFile(directory.resolve("data").toFile(), "rw")) {
            data.setLength(255L << 20);
            pack(directory);
            data.setLength(100L << 30);
        }
        assertTooLarge(directory, "256 MiB");
    }

    private static void programFiles() throws Exception {
        Path directory = programDirectory("crowded");
        for (int i = 1; i < 300_000; i++) {
            Files.createFile(directory.resolve("file-" + i));
            if (i == 99_999) {
                pack(directory);
            }
        }
        assertTooLarge(directory, "100000 files");
    }

    private static Path programDirectory(String name) throws IOException {
        Path directory = Files.createDirectory(Path.of(name));
        Files.writeString(directory.resolve("Empty.java"), "class Empty {}");
        return directory;
    }

    private static void pack(Path directory) {
        try (var packer = new ProgramPacker(true)) {
            assertTrue(Files.exists(packer.jar(directory, List.of())));
        }
    }

    private static void assertTooLarge(Path directory, String limit) {
        String message =
                assertThrows(RondoException.class, () -> pack(directory)).getMessage();
        System.err.println(message);
        assertTrue(message.contains(limit));
    }
}
