package io.rondo.tests.buckets;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.base.config.Settings;
import io.rondo.base.time.Clock;
import io.rondo.commit.run.DriverCommit;
import io.rondo.commit.run.Recovered;
import io.rondo.commit.run.Recovery;
import io.rondo.commit.run.RunSites;
import io.rondo.commit.run.RunStart;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.PendingFile;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.executed.io.PartitionedWriter;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.client.protocol.TaskManifest.OutputFiles;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import io.rondo.jobmaster.client.submit.Artifacts;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.s3.S3Storage;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** The commits of jobs that have no tasks to wait for, on whichever server this JVM uses. */
final class BucketJobs {
    static final BucketStorage S3 = new S3Storage();

    private static final Settings SETTINGS = Settings.of(Map.of());
    private static final Set<String> CHANGES = Set.of(
            "put",
            "putIfAbsent",
            "putIfMatch",
            "create",
            "delete",
            "beginUpload",
            "complete",
            "completeIfAbsent",
            "abort");

    private BucketJobs() {}

    interface Action {
        void run() throws IOException;
    }

    /** A storage that acts before each request that changes something, and sends one request at a time. */
    static BucketStorage beforeEachChange(Action action) {
        return before(CHANGES, action);
    }

    static BucketStorage before(Set<String> methods, Action action) {
        return before(methods, "", action);
    }

    /** @param uri a regular expression that is found in the request's first argument */
    static BucketStorage before(Set<String> methods, String uri, Action action) {
        return (BucketStorage) Proxy.newProxyInstance(
                BucketJobs.class.getClassLoader(), new Class<?>[] {BucketStorage.class}, (proxy, method, arguments) -> {
                    synchronized (proxy) {
                        if (methods.contains(method.getName())
                                && Pattern.compile(uri)
                                        .matcher(arguments[0].toString())
                                        .find()) {
                            action.run();
                        }
                        try {
                            return method.invoke(S3, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    }
                });
    }

    static final class Job implements Program {
        @Override
        public void define(Plan plan, Args args) {
            for (String output : args.get(0).split(",")) {
                plan.read(Range.of(1, 1)).write(Text.table(output));
            }
        }
    }

    static final class FileJob implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(1, 1)).write(Text.table(args.get(0)).asFile());
        }
    }

    /** Runs as Spark's driver does, and replaces the output. */
    static void run(BucketStorage storage, String output, String version, Action beforeDecision) throws IOException {
        run(storage, Job.class, List.of(output), version, beforeDecision);
    }

    /** For a program whose first output is its first argument. Each of its sinks gets {@link LakeTables#ROWS}. */
    static void run(
            BucketStorage storage,
            Class<? extends Program> type,
            List<String> arguments,
            String version,
            Action beforeDecision)
            throws IOException {
        String output = arguments.get(0);
        Settings settings = Settings.of(Map.of("rondo.run-directory", output.split(",", 2)[0] + "-runs"));
        RunStart start = new RunStart(new RunSites(uri -> storage, settings, Clock.SYSTEM), Runnable::run);
        try (LoadedProgram program = LoadedProgram.load(List.of(), type.getName())) {
            JobRequest request = JobRequest.of(program, arguments, List.of(), Map.of(), SETTINGS, SaveMode.OVERWRITE);
            JobPlanner.PlannedJob job = new JobSubmitter(
                            uri -> storage, new PathResolution(true), KeySampler::withRanges)
                    .prepare(request, target -> {}, start);
            JobSubmission submission = JobPreparation.submission(request, job, new Artifacts(null, true));
            start.done(submission);
            try (DriverCommit commit = start.commit(submission)) {
                commit.reserve("j1-1");
                List<PrivateFile> files = submission.outputs().get(0).singleFile()
                        ? attemptsAtFile(storage, output, version)
                        : attempts(storage, output, submission.submission(), version);
                String name = submission.uniqueName("j1-1");
                writeSinks(storage, job.plan(), new Attempt(name, 0, 1, Object.class)); // a lost attempt
                Map<Integer, String> receipts = writeSinks(storage, job.plan(), new Attempt(name, 0, 2, Object.class));
                AttemptId attempt = new AttemptId("j1-1", StageKind.MAP.stage(), 0, 0);
                commit.prepare(
                        List.of(new TaskManifest(
                                attempt,
                                List.of(new OutputFiles(0, List.of(), files)),
                                Map.of(),
                                receipts,
                                List.of(),
                                List.of())),
                        Map.of(),
                        Map.of());
                beforeDecision.run();
                commit.commit();
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<Integer, String> writeSinks(BucketStorage storage, JobPlan plan, Attempt attempt)
            throws IOException {
        Map<Integer, String> receipts = new HashMap<>();
        for (int output = 0; output < plan.outputs().size(); output++) {
            if (plan.outputs().get(output).destination() instanceof Sink<?, ?> sink) {
                JobStorages.Use storages = JobStorages.use(uri -> storage);
                try (storages;
                        SinkWriter<Object, Object> writer = ((Sink<Object, Object>) sink).open(attempt)) {
                    for (LakeTables.Row row : LakeTables.ROWS) {
                        if (writer instanceof PartitionedWriter<Object, Object> partitioned) {
                            partitioned.begin(partitioned.partitionOf(row));
                        }
                        writer.write(null, row);
                    }
                    receipts.put(output, writer.prepare());
                } catch (Exception e) {
                    throw new IOException(e);
                }
            }
        }
        return receipts;
    }

    /** Leaves the record of a run that dies as it reserves its first output, which is in a bucket. */
    static void dieReserving(String... outputs) throws IOException {
        AtomicBoolean dead = new AtomicBoolean();
        BucketStorage reserving = before(Set.of("putIfAbsent"), "/reserved$", () -> dead.set(true));
        BucketStorage dying = (BucketStorage) Proxy.newProxyInstance(
                BucketJobs.class.getClassLoader(), new Class<?>[] {BucketStorage.class}, (proxy, method, arguments) -> {
                    if (dead.get() && CHANGES.contains(method.getName())) {
                        throw new IllegalStateException("dead");
                    }
                    return method.invoke(reserving, arguments);
                });
        assertThrows(IllegalStateException.class, () -> run(dying, String.join(",", outputs), "", () -> {}));
    }

    /** Returns two files, and leaves a lost attempt's too. */
    static List<PrivateFile> attempts(BucketStorage storage, String output, String submission, String version)
            throws IOException {
        upload(storage, output, BucketLayout.uniquePath("part-m-00000", submission), "lost");
        return List.of(
                upload(storage, output, BucketLayout.uniquePath("a=\"ü %2F/part-m-00000", submission), version),
                upload(storage, output, BucketLayout.uniquePath("part-m-00001.txt", submission), version));
    }

    /** Returns one file, and leaves those of lost attempts before and after it. */
    static List<PrivateFile> attemptsAtFile(BucketStorage storage, String output, String version) throws IOException {
        int name = output.lastIndexOf('/') + 1;
        List<PrivateFile> files = new ArrayList<>();
        for (String text : List.of("lost", version, "lost")) {
            files.add(upload(storage, output.substring(0, name), output.substring(name), text));
        }
        return files.subList(1, 2);
    }

    private static PrivateFile upload(BucketStorage storage, String output, String name, String text)
            throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        PendingFile file = storage.beginUpload(storage.resolve(output, name));
        try (file) {
            file.write(bytes, 0, bytes.length);
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return new PrivateFile(
                name,
                file.upload().uri(),
                bytes.length,
                (int) crc.getValue(),
                file.upload().id(),
                file.parts());
    }

    /** As {@code bin/rondo recover} would, this many milliseconds from now. */
    static List<Recovered> recover(String output, long later) throws IOException {
        return recover(output, later, (run, own) -> {
            throw new AssertionError("the job has no sinks");
        });
    }

    static List<Recovered> recover(String output, long later, Recovery.Programs programs) throws IOException {
        Clock clock = new Clock() {
            @Override
            public long millis() {
                return Clock.SYSTEM.millis() + later;
            }

            @Override
            public long nanos() {
                return Clock.SYSTEM.nanos();
            }
        };
        RunSites sites = new RunSites(uri -> uri.startsWith("file:") ? new LocalStorage() : S3, SETTINGS, clock);
        return new Recovery(sites, recovered -> {}).at(output, programs);
    }

    static List<FileSlice> plan(BucketStorage storage, String path) throws IOException {
        return WholeFiles.of(Text.lines(path), Map.of(), uri -> storage, uri -> uri);
    }

    /** The content of each file that a job would read. */
    static List<String> read(String path) throws IOException {
        List<String> texts = new ArrayList<>();
        for (FileSlice file : plan(S3, path)) {
            texts.add(new String(S3.get(file.uri()).orElseThrow().bytes(), StandardCharsets.UTF_8));
        }
        return texts;
    }
}
