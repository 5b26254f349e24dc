package io.rondo.commit.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.base.config.Settings;
import io.rondo.base.time.Clock;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.commit.output.LostJobs;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.recorded.reject.RefusingSink;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.client.protocol.TaskManifest.OutputFiles;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import io.rondo.jobmaster.client.submit.Artifacts;
import io.rondo.jobmaster.client.submit.JobPreparation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/** Files, a ledger as a sink, and a clock, on which runs take their steps one after the other. */
final class World implements Clock {
    private static final Settings SETTINGS = Settings.of(Map.of("rondo.run-directory", "mem:/runs"));

    /** How the program, which is made by its name, finds the process that defines it. */
    private static final ThreadLocal<Runner> CURRENT = new ThreadLocal<>();

    final NavigableMap<String, Optional<byte[]>> files = new TreeMap<>();
    /** The jobs whose records are in the ledger. */
    final List<String> booked = new ArrayList<>();
    /** The jobs that have left something in the ledger. */
    final Set<String> open = new HashSet<>();

    /** The entries of other users. */
    final Set<String> foreign = new HashSet<>();

    final Set<String> squashed = new HashSet<>();

    boolean ledgerRefusesCleaning;
    boolean planningFails;
    /** What the ledger's next publications throw. */
    final Queue<Exception> obstacles = new ArrayDeque<>();

    /** Of the runs that do not overwrite. */
    SaveMode mode = SaveMode.ERROR_IF_EXISTS;

    /** What the job reads beside its numbers. */
    Optional<String> input = Optional.empty();

    Map<String, String> jobSettings = Map.of();

    private final Map<String, Long> latestCalls = new HashMap<>();
    private long millis = Heartbeat.DEAD_AFTER.toMillis();

    /** Ends whatever a dead process still tries. */
    static final class Death extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Death() {
            super(null, null, false, false);
        }
    }

    /** The first argument lists directories and the word ledger. */
    static final class Job implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Long> numbers = plan.read(Range.of(1, 1)).mapWithKey((number, nothing) -> number);
            Optional<String> input = CURRENT.get().world().input;
            if (input.isPresent()) {
                numbers = numbers.union(plan.read(Text.lines(input.get())).mapWithKey((offset, line) -> offset));
            }
            for (int i = 1; i < args.size(); i++) {
                args.get(i); // an unused argument would be refused
            }
            for (String output : args.get(0).split(",")) {
                if (output.equals("ledger")) {
                    numbers.write(new Ledger(CURRENT.get()));
                } else {
                    numbers.write(Text.table(output));
                }
            }
        }
    }

    private record Ledger(Runner process) implements Sink<Long, Long>, RefusingSink {
        @Override
        public String name() {
            return "ledger";
        }

        @Override
        public SinkWriter<Long, Long> open(Attempt attempt) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Committer committer(String job, long call) throws IOException {
            process.changing();
            World world = process.world();
            if (call <= world.latestCalls.getOrDefault(job, 0L)) {
                throw new IOException("a later call has taken over");
            }
            world.latestCalls.put(job, call);
            return new Committer() {
                @Override
                public void reserve() {
                    world.open.add(job);
                }

                @Override
                public String prepare(List<String> written) {
                    return "receipt of " + job;
                }

                @Override
                public void publish(String prepared) throws Exception {
                    if (!world.obstacles.isEmpty()) {
                        throw world.obstacles.remove();
                    }
                    assertEquals("receipt of " + job, prepared);
                    assertTrue(world.open.contains(job), "published after cleaning");
                    if (!world.booked.contains(job)) {
                        world.booked.add(job);
                    }
                }

                @Override
                public void clean(Optional<String> published) throws IOException {
                    if (world.ledgerRefusesCleaning) {
                        throw new IOException("no cleaning today");
                    }
                    assertEquals(world.booked.contains(job), published.isPresent());
                    world.open.remove(job);
                }
            };
        }
    }

    interface Sequel<T> {
        T after(RunStart start) throws IOException;
    }

    /** One run of the job, which dies instead of making more than this many changes. */
    final class Runner implements Clock {
        private final MemoryFiles storage = new MemoryFiles(files, foreign, squashed, this::changing);
        private final RunSites sites = new RunSites(uri -> storage, SETTINGS, this);
        private int changesLeft;
        private Runnable beforeChange = () -> {};
        private Executor lastStep = Runnable::run;
        private JobSubmission submission;
        private DriverCommit commit;

        Runner(int changes) {
            this.changesLeft = changes;
        }

        @Override
        public long millis() {
            return millis;
        }

        /** Asked before a pause, from which a dead process does not wake. */
        @Override
        public long nanos() {
            if (died()) {
                throw new Death();
            }
            return 0;
        }

        World world() {
            return World.this;
        }

        private void changing() {
            beforeChange.run();
            if (changesLeft-- <= 0) {
                throw new Death();
            }
        }

        void dieAfter(int changes) {
            changesLeft = changes;
        }

        /** The process dies after its job's end, before it has told anybody. */
        Runner dyingBeforeExit() {
            lastStep = step -> {};
            return this;
        }

        void beforeEachChange(Runnable action) {
            beforeChange = action;
        }

        JobSubmission submission() {
            return submission;
        }

        boolean died() {
            return changesLeft < 0;
        }

        /** Plans, reserves, writes and prepares. Returns false if a recovery has done the job's work. */
        boolean prepare(String outputs, boolean overwrite) throws IOException {
            return planned(outputs, overwrite, start -> {
                if (start.done(submission).isPresent()) {
                    return false;
                }
                commit = start.commit(submission);
                commit.reserve("j1-1");
                commit.prepare(List.of(write()), Map.of(), Map.of());
                return true;
            });
        }

        <T> T planned(String outputs, boolean overwrite, Sequel<T> sequel) throws IOException {
            CURRENT.set(this);
            try (LoadedProgram program = LoadedProgram.load(List.of(), Job.class.getName())) {
                JobRequest request = JobRequest.of(
                        program,
                        List.of(outputs.split(" ")),
                        List.of(),
                        jobSettings,
                        SETTINGS,
                        overwrite ? SaveMode.OVERWRITE : mode);
                RunStart start = new RunStart(sites, lastStep);
                PlannedJob job = new JobSubmitter(uri -> storage, new PathResolution(true), KeySampler::withRanges)
                        .prepare(request, output -> {}, start);
                if (planningFails) {
                    throw new IOException("the input is not mounted");
                }
                submission = JobPreparation.submission(request, job, new Artifacts(null, true));
                return sequel.after(start);
            } finally {
                CURRENT.remove();
            }
        }

        private TaskManifest write() throws IOException {
            AttemptId attempt = new AttemptId("j1-1", StageKind.MAP.stage(), 0, 0);
            List<OutputFiles> written = new ArrayList<>();
            for (OutputTarget target : submission.outputs()) {
                if (!target.isSink()) {
                    String uri = new ForeignOutput(
                                    storage, target, new ForeignOutput.Owner(submission.submission(), "j1-1"))
                            .privateFile(attempt, "0");
                    byte[] content = submission.submission().getBytes(StandardCharsets.UTF_8);
                    try (OutputFile file = storage.create(uri)) {
                        file.write(content, 0, content.length);
                    }
                    String name = target.kept().any() ? "part-m-00000-" + submission.submission() : "part-m-00000";
                    written.add(new OutputFiles(
                            submission.outputs().indexOf(target),
                            List.of(),
                            List.of(new PrivateFile(name, uri, content.length, 0))));
                }
            }
            return new TaskManifest(attempt, written, Map.of());
        }

        void commit() {
            commit.commit();
        }

        void commit(BlockedPublication blocked) {
            commit.commit(blocked);
        }

        void end() {
            if (commit != null) {
                commit.close();
            }
        }

        /** Runs the job until it ends or the process dies. Afterwards enough time passes to notice a death. */
        Runner run(String outputs, boolean overwrite) throws IOException {
            try {
                try {
                    if (prepare(outputs, overwrite)) {
                        commit();
                    }
                } finally {
                    end();
                }
            } catch (RuntimeException e) {
                if (!died()) {
                    throw e;
                }
            }
            passTime();
            return this;
        }

        void planForCluster(String outputs) {
            CURRENT.set(this);
            try (LoadedProgram program = LoadedProgram.load(List.of(), Job.class.getName())) {
                JobRequest request = JobRequest.of(program, List.of(outputs), List.of(), jobSettings, SETTINGS, mode);
                new JobSubmitter(uri -> storage, new PathResolution(true), KeySampler::withRanges)
                        .prepare(
                                request,
                                output -> {},
                                new ClusterStart(
                                        sites, new LostJobs(() -> "ours", holder -> false), request, lastStep));
            } finally {
                CURRENT.remove();
            }
        }

        void giveUp(String id, String uri) throws IOException {
            new Settlement(sites, List.of(uri), List.of()).settle(id, Settlement.Order.GIVE_UP);
        }

        /** As {@code bin/recover} without a program. */
        List<Recovered> recover(String uri) throws IOException {
            return new Recovery(sites, recovered -> {}).at(uri, (run, own) -> {
                throw new IllegalPlan("no program");
            });
        }
    }

    Runner process(int changes) {
        return new Runner(changes);
    }

    Runner process() {
        return process(Integer.MAX_VALUE);
    }

    void passTime() {
        millis += Heartbeat.DEAD_AFTER.toMillis();
    }

    /** The hidden entries, without what is in them. */
    List<String> hidden() {
        return files.keySet().stream()
                .filter(path -> path.startsWith("/.", path.lastIndexOf('/')))
                .toList();
    }

    @Override
    public long millis() {
        return millis;
    }

    @Override
    public long nanos() {
        throw new UnsupportedOperationException();
    }
}
