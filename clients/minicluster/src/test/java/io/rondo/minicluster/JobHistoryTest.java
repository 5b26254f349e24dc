package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.FileStore.AttributeChanges;
import io.rondo.dfs.model.PathStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobProfile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finished jobs are files of the store, visible for the configured time under any master. */
@Tag("slow")
class JobHistoryTest {
    private static final String HISTORY = "/.rondo/history";
    private static final int JOBS = 4;

    @TempDir
    Path directory;

    /** Copies lines, and fails at the line "poison". */
    static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Same.class).write(Text.table(args.get(1)));
        }
    }

    static final class Same implements Mapper<Long, String, Long, String> {
        @Override
        public void map(Long offset, String line, Emitter<Long, String> out) {
            if (line.equals("poison")) {
                throw new IllegalStateException("it was poisoned");
            }
            out.emit(offset, line);
        }
    }

    /** With a small {@code rondo.keep-jobs} the master writes each finished job at once. */
    private MiniClusterSettings shape(String... settings) {
        Map<String, String> all = new HashMap<>(Map.of("rondo.keep-jobs", "2", "rondo.max-attempts", "1"));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        return new MiniClusterSettings(directory, false, 1, 1, 1, Settings.of(all));
    }

    private static void write(FileStore store, String path, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        try (FileStore.StoreOutput out = store.create(path, true)) {
            out.write(bytes, 0, bytes.length);
        }
    }

    private static List<PathStatus> files(FileStore store) {
        if (store.status(HISTORY).isEmpty()) {
            return List.of();
        }
        return store.list(HISTORY).stream()
                .flatMap(thousand -> store.list(thousand.path()).stream())
                .filter(file -> file.length() > 0)
                .toList();
    }

    /** Runs a job and waits until it is in the history. */
    private static JobStatus finish(MiniCluster cluster, String input, int number) {
        JobStatus end = cluster.outcome(TestJob.of(Copy.class, "rondo:" + input, "rondo:/out-" + number));
        while (files(cluster.store()).stream().noneMatch(file -> file.path().endsWith("-" + end.job()))) {
            cluster.protocols().jobs().list(1); // the master writes it asynchronously
        }
        return end;
    }

    @Test
    void aNewMasterShowsTheJobsOfTheLastOne() throws IOException {
        List<String> jobs = new ArrayList<>();
        List<JobDetails> shown = new ArrayList<>();
        Map<String, JobProfile> profiles = new HashMap<>();
        try (MiniCluster cluster = MiniCluster.start(shape())) {
            write(cluster.store(), "/good", "some\nlines\n");
            write(cluster.store(), "/bad", "poison\n");
            for (int i = 0; i < JOBS; i++) {
                JobStatus end = finish(cluster, i == 1 ? "/bad" : "/good", i);
                assertEquals(i == 1 ? JobState.FAILED : JobState.SUCCEEDED, end.state());
                jobs.add(0, end.job());
                shown.add(0, cluster.protocols().jobs().show(end.job()));
                profiles.put(end.job(), cluster.protocols().jobs().profile(end.job()));
            }
            for (PathStatus file : files(cluster.store())) {
                assertEquals(System.getProperty("user.name"), file.owner());
                assertEquals(0600, file.mode());
            }
        }
        try (MiniCluster cluster = MiniCluster.start(shape())) {
            List<JobStatus> list = cluster.protocols().jobs().list(JOBS);
            assertEquals(jobs, list.stream().map(JobStatus::job).toList());
            assertEquals(
                    jobs.subList(2, 3),
                    cluster.protocols().jobs().jobs(1, jobs.get(1)).jobs().stream()
                            .map(JobStatus::job)
                            .toList());
            for (JobDetails before : shown) {
                JobDetails now = cluster.protocols().jobs().show(before.status().job());
                assertEquals(before.attempts(), now.attempts());
                assertEquals(before.status().counters(), now.status().counters());
                assertEquals(before.status().failure(), now.status().failure());
                assertEquals(before.submission(), now.submission());
                JobProfile profile =
                        cluster.protocols().jobs().profile(now.status().job());
                assertEquals(profiles.get(now.status().job()).stages(), profile.stages());
                assertEquals(
                        now.attempts().size(), profile.timeline().attempts().size());
            }
            // A client that was not connected when its job ended gets the end, and a finished job cannot be killed.
            assertEquals(
                    JobState.FAILED,
                    cluster.protocols().jobs().await(jobs.get(2), status -> {}).state());
            assertEquals(
                    JobState.FAILED,
                    cluster.protocols().jobs().kill(jobs.get(2), "late").state());
            for (String none : List.of("j1-99999", "", "../../x", "j1-99999999999999999999")) {
                RondoException refusal = assertThrows(
                        RondoException.class, () -> cluster.protocols().jobs().show(none));
                assertEquals("no-such-job", refusal.code());
            }
        }
    }

    private static void write(FileStore store, String path, ByteBuffer bytes) throws IOException {
        try (FileStore.StoreOutput out = store.create(path, true)) {
            out.write(bytes.array(), bytes.position(), bytes.remaining());
        }
    }

    @Test
    void filesOfEarlierVersionsAreReadAndThoseOfLaterVersionsRefused() throws IOException {
        try (MiniCluster cluster = MiniCluster.start(shape())) {
            FileStore store = cluster.store();
            write(store, "/good", "some\nlines\n");
            String job = finish(cluster, "/good", 1).job();
            finish(cluster, "/good", 2);
            finish(cluster, "/good", 3); // so that the master no longer has the first job in memory
            JobDetails told = cluster.protocols().jobs().show(job);
            String path = files(store).stream()
                    .map(PathStatus::path)
                    .filter(file -> file.endsWith("-" + job))
                    .findFirst()
                    .orElseThrow();
            ByteBuffer file = ByteBuffer.wrap(store.readAll(path));
            assertEquals(FeatureLevels.mark(FeatureLevels.SUPPORTED.newest()), file.getInt());
            write(store, path, file); // without the level
            assertEquals(told, cluster.protocols().jobs().show(job));
            write(store, path, file.putInt(0, FeatureLevels.mark(1_000)).rewind());
            RondoException refused = assertThrows(
                    RondoException.class, () -> cluster.protocols().jobs().show(job));
            assertEquals("wrong-version", refused.code());
            assertEquals(2, cluster.protocols().jobs().list(9).size(), "the others are shown");
        }
    }

    /** After an import the master's journal is empty, but the history is not. */
    @Test
    void aNewJobGetsAHigherNumberThanAllInTheHistory() throws IOException {
        try (MiniCluster cluster = MiniCluster.start(shape())) {
            write(cluster.store(), "/good", "some\nlines\n");
            write(cluster.store(), HISTORY + "/000000000007/000000000007041-j3-7041", "damaged");
            JobStatus end = cluster.run(Copy.class, 0, "rondo:/good", "rondo:/out");
            assertTrue(end.job().endsWith("-7042"), end.job());
            assertEquals(end.job(), cluster.protocols().jobs().list(1).get(0).job());
        }
    }

    @Test
    void aHistoryFileThatCannotBeWrittenLeavesNoTemporaryFile() throws IOException {
        try (MiniCluster cluster = MiniCluster.start(shape())) {
            FileStore store = cluster.store();
            write(store, "/good", "some\nlines\n");
            String first = finish(cluster, "/good", 1).job();
            String second = first.substring(0, first.indexOf('-')) + "-2";
            write(store, HISTORY + "/000000000000/000000000000002-" + second + "/in-the-way", "x");
            assertEquals(
                    second,
                    cluster.run(Copy.class, 0, "rondo:/good", "rondo:/out-2").job());
            finish(cluster, "/good", 3); // then the master has tried to write the second
            while (store.list(HISTORY + "/000000000000").stream()
                    .anyMatch(file -> file.path().contains("unfinished"))) {
                cluster.protocols().jobs().list(1); // the master removes it asynchronously
            }
        }
    }

    @Test
    @Tag("full")
    void unusedFilesAreRemoved() throws IOException {
        try (MiniCluster cluster = MiniCluster.start(shape("rondo.history", "1s"))) {
            FileStore store = cluster.store();
            write(store, "/good", "some\nlines\n");
            List<String> old = List.of("/.rondo/artifacts/a", "/.rondo/artifacts-2020-01-01/b", "/.rondo/jobs/c");
            List<String> used = List.of("/.rondo/artifacts-2020-01-02/b", "/.rondo/jobs/d");
            for (String path : old) {
                write(store, path, "x");
            }
            for (String path : used) {
                write(store, path, "x");
            }
            for (String path : List.of("/.rondo/artifacts", "/.rondo/artifacts-2020-01-01", "/.rondo/jobs/c")) {
                store.setAttributes(path, new AttributeChanges(-1, "", "", 0, -1));
            }
            cluster.run(Copy.class, 0, "rondo:/good", "rondo:/out");
            while (old.stream().anyMatch(path -> store.status(path).isPresent())) {
                cluster.protocols().jobs().list(1); // the master removes it asynchronously
            }
            used.forEach(path -> assertTrue(store.status(path).isPresent(), path));
            while (!cluster.protocols().jobs().list(1).isEmpty()) {
                assertTrue(files(store).size() <= 1); // the job may still be in the history
            }
        }
    }
}
