package io.rondo.tests.faults;

import io.rondo.api.SaveMode;
import io.rondo.base.lifecycle.Closer;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.ReducerCount;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.AttemptInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.testing.disk.LiveFiles;
import io.rondo.tests.faults.FaultCase.Outputs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one job while an {@link OutputWatch} reads its outputs, and checks the result. */
final class Trial implements AutoCloseable {
    private static final int PARTS = 2;
    /** Pause between two reads; traces of a crash stay much longer. */
    private static final int POLL_MILLIS = 5;

    private static final long END_MILLIS = 90_000;
    private static final long TIDY_MILLIS = 20_000;

    private final FaultCluster cluster;
    private final boolean staged;
    private final List<JobOutput> outputs;
    private final OutputWatch watch;
    private final Closer closer = new Closer();
    final JobSubmission submission;

    /** @param site the directories and the content of the input */
    Trial(FaultCluster cluster, TrialDirectories site, String name, Outputs where, boolean failing) {
        this(cluster, site, name, where, failing, false);
    }

    /** @param staged whether to run a {@link StagedCountJob}, which has each output twice */
    Trial(FaultCluster cluster, TrialDirectories site, String name, Outputs where, boolean failing, boolean staged) {
        this.cluster = cluster;
        this.staged = staged;
        this.outputs = (staged ? Stream.of(name + "-middle", name) : Stream.of(name))
                .flatMap(one -> outputs(site, one, where).stream())
                .toList();
        Class<?> toFiles = staged ? StagedCountJob.class : CountJob.class;
        this.submission = prepare(
                where == Outputs.DATABASE ? CountToTables.class : toFiles,
                failing ? "rondo:/in/bad" : "rondo:/in/good");
        this.watch = new OutputWatch(outputs, OutputWatch.table(site.expected(), PARTS), POLL_MILLIS);
    }

    private List<JobOutput> outputs(TrialDirectories site, String name, Outputs where) {
        JobOutput store = new JobOutput.InStore(cluster.store, "/out/" + name);
        JobOutput file =
                new JobOutput.InDirectory(site.directory().resolve(name).resolve("out"));
        return switch (where) {
            case STORE -> List.of(store);
            case FILE -> List.of(file);
            case DATABASE -> {
                String url = site.database().newSchema(name.replace('-', '_'));
                CountTables.create(url);
                yield List.of(store, file, closer.add(CountTables.open(url)));
            }
            case HDFS -> List.of(new JobOutput.InHdfs(site.hdfs(), "/" + name + "/out"));
            case ALL -> List.of(store, file, new JobOutput.InHdfs(site.hdfs(), "/" + name + "/out"));
        };
    }

    private JobSubmission prepare(Class<?> job, String input) {
        List<String> arguments = new ArrayList<>(List.of(input));
        outputs.forEach(output -> arguments.add(output.uri()));
        try (LoadedProgram program = LoadedProgram.load(List.of(), job.getName())) {
            return new JobPreparation(cluster.store, cluster.storages::of, new PathResolution(true))
                    .prepare(new JobRequest(
                            program,
                            List.of(),
                            arguments,
                            List.of(),
                            List.of(),
                            Map.of(),
                            SaveMode.ERROR_IF_EXISTS,
                            1 << 10,
                            new ReducerCount(PARTS, 1),
                            "test"));
        }
    }

    /** Waits for the end of the job. */
    JobStatus end(String job) throws Exception {
        return CompletableFuture.supplyAsync(() -> cluster.jobs.await(job, status -> {}))
                .get(END_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Number of reads of the outputs. */
    long looks() {
        return watch.looks();
    }

    /**
     * Returns all violations. The cluster must be healed.
     *
     * @param workersDied whether finished maps may have been lost with their worker
     */
    List<String> violations(String job, JobStatus end, boolean workersDied) throws IOException {
        List<String> violations = new ArrayList<>();
        boolean committed = end.state() == JobState.SUCCEEDED;
        String decision = cluster.witness
                .readOnce("decisions/" + job)
                .map(bytes -> new String(bytes, StandardCharsets.US_ASCII))
                .orElse("nothing");
        if (!decision.equals(committed ? "COMMIT" : "ABORT")) {
            violations.add("told " + end.state() + ", decided " + decision);
        }
        if (staged && committed && end.counters().getOrDefault(StagedCountJob.JOINED, 0L) != TrialDirectories.WORDS) {
            violations.add("the counters are not exact: " + end.counters());
        }
        violations.addAll(watch.end(committed));
        nothingFinishedRanAgain(job, workersDied, violations);
        checkLeftovers(job, committed, violations);
        return violations;
    }

    private void nothingFinishedRanAgain(String job, boolean workersDied, List<String> violations) {
        List<AttemptInfo> attempts = cluster.jobs.show(job).attempts();
        Map<String, Long> finished = attempts.stream()
                .filter(attempt -> attempt.state().equals("SUCCEEDED"))
                .collect(Collectors.groupingBy(Trial::task, TreeMap::new, Collectors.counting()));
        finished.forEach((task, times) -> {
            if (times > 1) {
                violations.add(task + " finished " + times + " times");
            }
        });
        if (!workersDied) {
            attempts.stream()
                    .filter(attempt -> attempt.state().equals("OUTPUT_LOST"))
                    .forEach(attempt -> violations.add(attempt.attempt() + " had finished and was given up"));
        }
    }

    private static String task(AttemptInfo attempt) {
        AttemptId id = attempt.attempt();
        return StageKind.nameOf(id.stage()) + "-" + id.task();
    }

    /** Waits for pending deletions and reports data that is left over. */
    private void checkLeftovers(String job, boolean committed, List<String> violations) throws IOException {
        cluster.heal();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIDY_MILLIS);
        List<String> left = leftovers(job, committed);
        while (!left.isEmpty() && System.nanoTime() < end) {
            LockSupport.parkNanos(100_000_000);
            left = leftovers(job, committed);
        }
        left.forEach(one -> violations.add("left behind: " + one));
    }

    private List<String> leftovers(String job, boolean committed) throws IOException {
        List<String> left = new ArrayList<>();
        for (JobOutput output : outputs) {
            left.addAll(output.leftovers());
        }
        Set<String> chunks = chunksOnDisk(job);
        int referred = committed ? outputs.stream().mapToInt(this::referred).sum() : 0;
        if (chunks.size() != referred) {
            left.add(chunks.size() + " chunks of " + job + " where " + referred + " are referred to");
        }
        return left;
    }

    private Set<String> chunksOnDisk(String job) throws IOException {
        Set<String> names = new HashSet<>();
        for (int node = 0; node < FaultCluster.NODES; node++) {
            LiveFiles.below(cluster.data(node).resolve("chunks"))
                    .map(file -> file.getFileName().toString())
                    .filter(file -> file.startsWith("t" + job + "_"))
                    .forEach(names::add);
        }
        return names;
    }

    private int referred(JobOutput output) {
        if (!(output instanceof JobOutput.InStore stored)) {
            return 0;
        }
        NamespaceReply.Sealed sealed = (NamespaceReply.Sealed)
                cluster.namespace().call(new NamespaceRequest.ListDirectory(stored.path(), "", false));
        return sealed.manifest().size()
                + cluster.store.listWithChunks(stored.path()).stream()
                        .mapToInt(file -> file.chunks().size())
                        .sum();
    }

    @Override
    public void close() {
        watch.close();
        closer.close();
    }
}
