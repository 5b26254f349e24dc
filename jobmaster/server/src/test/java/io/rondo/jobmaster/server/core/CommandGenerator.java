package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Submitted;
import io.rondo.jobmaster.client.protocol.HeldOutputs;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.LocationLog;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import io.rondo.testing.leader.CommandFuzz;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Random commands for a jobmaster. Most make sense, so that jobs proceed and end. Some contain missing fields, numbers
 * out of range, odd or long texts, unknown ids, reports of other workers, or repeated reports. The same seed and the
 * same replies give the same commands.
 */
public final class CommandGenerator implements CommandFuzz.Commands<JobCommand> {
    private static final String[] ODD = {
        "", " ", "\u0000", "a/../../b", "rondo:", "file:///", "é\uD83D\uDE00", "%s{}", "-1", "j1-1", "null", "\n"
    };
    private static final int[] NUMBERS = {0, 1, -1, 7, 100, 1_000_000, Integer.MAX_VALUE, Integer.MIN_VALUE};
    private static final String[] PEOPLE = {"ann", "bob", "eve"};
    private static final String[] QUEUES = {"etl", "etl", "night", "user.ann", "user.*"};
    private static final int KEPT = 200;
    /** Limit for unfinished jobs. Beyond it, most commands are those that let jobs end. */
    private static final int MAX_OPEN = 20;

    /** Running workers. Names are never used again, as for real workers. */
    private final List<String> workers = new ArrayList<>(List.of("w1", "w2", "w3", "w4"));

    private int started = workers.size();
    private final List<String> jobs = new ArrayList<>(List.of("j1-1"));
    /** Jobs that may be unfinished, with their last known state. */
    private final Map<String, JobState> open = new LinkedHashMap<>();

    private final Map<String, Map<AttemptId, Assignment>> running = new LinkedHashMap<>();
    private final Map<String, List<AttemptId>> held = new HashMap<>();
    private final Map<String, Boolean> registered = new HashMap<>();
    private final Map<String, Long> sequences = new HashMap<>();
    private final List<JobCommand> sent = new ArrayList<>();
    private final List<JobSubmission> submitted = new ArrayList<>();
    private final Map<String, List<StageSpec>> graphs = new HashMap<>();
    private Random random = new Random(0);

    @Override
    public JobCommand next(Random source) {
        random = source;
        if (oneIn(1_000)) {
            restartWorker();
        }
        if (open.size() > MAX_OPEN && !oneIn(4)) {
            return ending(pick(List.copyOf(open.keySet())));
        }
        JobCommand command = !sent.isEmpty() && oneIn(12) ? pick(sent) : fresh();
        keep(sent, command);
        return command;
    }

    /** Adds an element and drops the oldest of too many, so that long runs do not become slower. */
    private static <T> void keep(List<T> all, T one) {
        all.add(one);
        if (all.size() > KEPT) {
            all.remove(0);
        }
    }

    @Override
    public void answered(JobCommand command, Object reply) {
        if (reply instanceof Submitted one && !jobs.contains(one.job())) {
            keep(jobs, one.job());
            graphs.put(one.job(), ((JobCommand.Submit) command).submission().stages());
            graphs.keySet().retainAll(Set.copyOf(jobs));
        }
        if (reply instanceof JobStatus status) {
            heard(status);
        }
        if (reply instanceof JobList list) { // this may contain jobs whose submission got no reply
            list.jobs().forEach(this::heard);
        }
        if (command instanceof JobCommand.Watch watch && reply instanceof RondoException failure) {
            if (failure.is(ErrorCode.NO_SUCH_JOB)) {
                open.remove(watch.job());
            }
        }
        if (command instanceof JobCommand.Poll poll && reply instanceof Work work) {
            String worker = poll.poll().worker();
            registered.put(worker, !work.register());
            Map<AttemptId, Assignment> here = running.computeIfAbsent(worker, name -> new LinkedHashMap<>());
            work.start().forEach(assignment -> here.put(assignment.attempt(), assignment));
            work.cancel().forEach(here::remove);
            work.take().forEach(map -> keep(heldBy(worker), map.attempt()));
        }
    }

    @Override
    public boolean sameOfEachLeader(JobCommand command) {
        return true;
    }

    /** The known workers are not journaled. */
    @Override
    public boolean leadersHearMore() {
        return true;
    }

    private void restartWorker() {
        String ended = workers.remove(random.nextInt(workers.size()));
        workers.add("w" + ++started);
        List.of(running, held, registered, sequences).forEach(known -> known.remove(ended));
    }

    private void heard(JobStatus status) {
        if (status.state().isFinal()) {
            open.remove(status.job());
        } else {
            open.put(status.job(), status.state());
        }
    }

    private List<AttemptId> heldBy(String worker) {
        return held.computeIfAbsent(worker, name -> new ArrayList<>());
    }

    /** A command that may bring a job closer to its end. */
    private JobCommand ending(String job) {
        return switch (random.nextInt(10)) {
            case 0 -> new JobCommand.Kill(job, "enough", "user");
            case 1 -> new JobCommand.Watch(job);
            case 2 -> new JobCommand.StoreDone(job, pick(OutputStep.values()));
            case 3, 4 -> new JobCommand.Advance(job); // guarded decisions are not made without this command
            case 5, 6 -> new JobCommand.Poll(poll(worker()));
            default -> new JobCommand.Report(reports(worker()));
        };
    }

    private JobCommand fresh() {
        return switch (random.nextInt(30)) {
            case 0, 1 -> new JobCommand.Submit(submission());
            case 2 -> new JobCommand.Kill(job(), text("enough"), text("ann"));
            case 3 -> new JobCommand.Drain(text(worker()), random.nextBoolean());
            case 4 -> oneIn(3) ? new JobCommand.ListWorkers() : ofQueues();
            case 5 -> new JobCommand.Watch(job());
            case 6 -> new JobCommand.ListJobs(number(10));
            case 7 -> oneIn(3) ? new JobCommand.AskNeeded() : new JobCommand.Show(job());
            case 8 -> oneIn(2) ? new JobCommand.ListManifests(job(), number(1)) : new JobCommand.Describe(job());
            case 9 ->
                new JobCommand.LocateMaps(
                        job(), number(stage()), oneIn(9) ? null : new LocationLog.Cursor(0, random.nextInt(3) - 1));
            case 10 -> new JobCommand.Remove(job());
            case 11 -> new JobCommand.SplitsKnown(job(), some(() -> List.of("host-" + worker())));
            case 12 -> new JobCommand.StoreFailed(job(), pick(ErrorKind.values()), "code", text("no"));
            case 13, 14, 15, 16 ->
                new JobCommand.StoreDone(job(), pick(new OutputStep[] {
                    OutputStep.RESERVED, OutputStep.RESERVED, OutputStep.PREPARED, OutputStep.CLEANED
                }));
            case 17 -> decision(job());
            case 18 -> oneIn(3) ? new JobCommand.HistoryWritten(job()) : new JobCommand.Advance(job());
            case 19, 20 -> new JobCommand.Tick();
            case 21, 22, 23, 24 -> new JobCommand.Report(reports(worker()));
            default -> new JobCommand.Poll(poll(worker()));
        };
    }

    private JobCommand ofQueues() {
        return oneIn(4)
                ? new JobCommand.ListQueues()
                : new JobCommand.ChangeQueues(new QueueProtocol.ChangeQueues(
                        some(this::rule), oneIn(4) ? some(() -> pick(QUEUES)) : List.of(), oneIn(9)));
    }

    private QueueRule rule() {
        return new QueueRule(
                text(pick(QUEUES)),
                oneIn(2) ? null : number(1 + random.nextInt(3)),
                oneIn(2) ? null : number(random.nextInt(6)),
                oneIn(2) ? null : number(random.nextInt(2)),
                oneIn(6) ? text("ann,@data") : null);
    }

    /** The cell contains the decision that the master wanted, or nothing. */
    private JobCommand decision(String job) {
        JobState state = open.get(job);
        return state == JobState.COMMITTING || state == JobState.ABORTING
                ? new JobCommand.DecisionKnown(job, state == JobState.COMMITTING)
                : new JobCommand.Advance(job);
    }

    private JobSubmission submission() {
        if (!submitted.isEmpty() && oneIn(8)) {
            return pick(submitted);
        }
        String id = text("s" + random.nextInt(1_000_000));
        List<StageSpec> stages = new RandomStages(random::nextInt).graph();
        JobSubmission submission = new JobSubmission(
                id,
                text("name"),
                text(pick(PEOPLE)),
                oneIn(40)
                        ? null
                        : new ProgramCode(
                                text("P"),
                                some(() -> String.valueOf(text("argument"))),
                                oneIn(9) ? some(this::artifact) : List.of()),
                text(JobLevel.stamp("fingerprint")),
                text(JobSubmission.fileOf(id)),
                number(Graphs.maps(stages)),
                number(Graphs.reduces(stages)),
                outputs(),
                Map.of(
                        "rondo.speculation",
                        String.valueOf(text("true")),
                        "rondo.queue",
                        oneIn(4) ? String.valueOf(text(pick(QUEUES))) : ""),
                oneIn(5)
                        ? List.of()
                        : stages.stream()
                                .map(stage -> oneIn(40) ? odd(stage) : stage)
                                .toList());
        keep(submitted, submission);
        return submission;
    }

    private StageSpec odd(StageSpec stage) {
        return new StageSpec(
                oneIn(2) ? stage.number() : number(stage()),
                text("steps"),
                number(stage.tasks()),
                some(() -> number(stage())),
                some(() -> number(stage())),
                oneIn(2));
    }

    private int stage() {
        return pick(StageKind.values()).stage(oneIn(3) ? 1 : 0);
    }

    private Artifact artifact() {
        return new Artifact(text("jar"), text("a.jar"), text("hash"), number(1), text("rondo:/a.jar"));
    }

    private List<OutputTarget> outputs() {
        if (oneIn(40)) {
            return Collections.nCopies(20_000, new OutputTarget("o", "file:/out", false));
        }
        return IntStream.range(0, oneIn(20) ? 0 : 1 + random.nextInt(2))
                .mapToObj(i -> new OutputTarget(
                        text("o"), text((random.nextBoolean() ? "rondo:/out" : "file:/out") + i), false))
                .toList();
    }

    private WorkerProtocol.Poll poll(String worker) {
        long sequence = sequences.merge(worker, 1L, Long::sum);
        List<AttemptId> here =
                new ArrayList<>(running.getOrDefault(worker, Map.of()).keySet());
        if (oneIn(10)) {
            here.add(attempt());
        }
        if (!here.isEmpty() && oneIn(10)) {
            here.remove(0);
        }
        boolean registering = !registered.getOrDefault(worker, false) || oneIn(20);
        return new WorkerProtocol.Poll(
                text(worker),
                text("host-" + worker),
                text("bulk"),
                oneIn(20) ? number(3) : sequence,
                registering,
                oneIn(20) ? number(2) : 1 + random.nextInt(3),
                here,
                some(this::anyJob),
                registering ? outputsAt(worker) : List.of(),
                oneIn(40),
                false);
    }

    private List<HeldOutputs> outputsAt(String worker) {
        List<HeldOutputs> outputs = new ArrayList<>(HeldOutputs.of(heldBy(worker)));
        if (oneIn(10)) {
            byte[] maps = new byte[random.nextInt(9)];
            random.nextBytes(maps);
            outputs.add(new HeldOutputs(text(anyJob()), number(0), oneIn(9) ? null : maps, number(stage())));
        }
        return outputs;
    }

    private WorkerProtocol.Reports reports(String worker) {
        List<Assignment> here =
                new ArrayList<>(running.getOrDefault(worker, Map.of()).values());
        Collections.shuffle(here, random);
        List<Report> reports = new ArrayList<>();
        for (Assignment assignment : here.subList(0, Math.min(here.size(), 1 + random.nextInt(3)))) {
            reports.add(report(worker, assignment));
        }
        if (reports.isEmpty() || oneIn(6)) {
            reports.add(any(attempt()));
        }
        return new WorkerProtocol.Reports(text(worker), reports);
    }

    private Report report(String worker, Assignment assignment) {
        AttemptId id = assignment.attempt();
        if (oneIn(5)) {
            return any(id);
        }
        running.get(worker).remove(id);
        if (assignment instanceof Assignment.RunOutput) {
            return new Report.OutputDone(id, "");
        }
        List<StageSpec> stages = graphs.getOrDefault(id.job(), List.of());
        if (stages.stream().noneMatch(stage -> stage.number() == id.stage())) {
            return any(id); // the job's submission got no reply
        }
        if (id.kind() == StageKind.PLAN) {
            return new Report.Planned(id, new RandomStages(random::nextInt).choice(stages, id));
        }
        keep(heldBy(worker), id);
        return Graphs.success(stages, id);
    }

    private static ChunkRef manifest(AttemptId id) {
        return new ChunkRef(new ChunkId("t" + id.job(), id.task(), id.attempt(), 0), 1, 1);
    }

    private Report any(AttemptId id) {
        return switch (random.nextInt(9)) {
            case 0 -> new Report.MapDone(id, number(1), counters(), oneIn(2) ? null : manifest(id));
            case 1 -> new Report.Prepared(id, oneIn(4) ? null : manifest(attempt()), counters());
            case 2 -> new Report.OutputDone(id, text(""));
            case 3 -> new Report.Progress(id, oneIn(5) ? Double.NaN : random.nextDouble(), counters());
            case 4 -> new Report.MapOutputAccepted(id, text(worker()), number(1));
            case 5 -> new Report.FetchFailed(id, attempt(), text("gone"), random.nextBoolean(), text(worker()));
            case 6 -> new Report.Planned(id, oneIn(9) ? null : choice());
            default ->
                new Report.Failed(
                        id,
                        oneIn(20) ? null : pick(ErrorKind.values()),
                        text("code"),
                        text("failure " + random.nextInt(3)),
                        text("record 7"),
                        text("log"));
        };
    }

    private Choice choice() {
        return new Choice(
                oneIn(9) ? null : new byte[Choice.MAX_BYTES / 2 * random.nextInt(4)], some(() -> number(stage())));
    }

    private Map<String, Long> counters() {
        Map<String, Long> counters = new HashMap<>();
        int count = oneIn(30) ? 5_000 : random.nextInt(3);
        for (int i = 0; i < count; i++) {
            counters.put("counter " + i, (long) number(i));
        }
        return counters;
    }

    private String worker() {
        return pick(workers);
    }

    private String job() {
        return oneIn(15) ? anyJob() : jobs.get(jobs.size() - 1 - random.nextInt(Math.min(jobs.size(), 4)));
    }

    private String anyJob() {
        return oneIn(3) ? "j" + random.nextInt(5) + "-" + random.nextInt(9) : pick(jobs);
    }

    private AttemptId attempt() {
        String job = oneIn(20) ? text("j") : job();
        return new AttemptId(job, stage(), number(random.nextInt(4)), number(random.nextInt(3)));
    }

    /** Returns the given text or, rarely, an odd one. */
    private String text(String usual) {
        if (!oneIn(60)) {
            return usual;
        }
        return switch (random.nextInt(4)) {
            case 0 -> null;
            case 1 -> "x".repeat(1 << random.nextInt(18));
            default -> pick(ODD);
        };
    }

    private int number(int usual) {
        return oneIn(60) ? NUMBERS[random.nextInt(NUMBERS.length)] : usual;
    }

    private <T> List<T> some(Supplier<T> one) {
        int count = oneIn(60) ? 10_000 : random.nextInt(3);
        return IntStream.range(0, count).mapToObj(i -> one.get()).toList();
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private <T> T pick(T[] all) {
        return all[random.nextInt(all.length)];
    }
}
