package io.rondo.tests.simulation;

import static io.rondo.tests.simulation.SimulationInvariants.require;

import io.rondo.base.leader.Core;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.server.core.JobCore;
import io.rondo.jobmaster.server.core.JobRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Follows all jobs through the durable records of the journal and checks them. A finished task runs again only if its
 * worker is lost or unreachable. A decision never changes, and all clients get the same result.
 */
final class JournaledJobs {
    private final SimulatedCluster world;
    private final List<JobRecord> records = new ArrayList<>();
    private final Map<String, JobSubmission> submissions = new HashMap<>();
    private final Map<String, String> bySubmission = new HashMap<>();
    private final Map<String, JobState> ends = new HashMap<>();
    private final Map<String, JobState> states = new HashMap<>();
    private final Map<String, Boolean> decisions = new HashMap<>();
    private final Map<AttemptId, String> workers = new HashMap<>();
    private final Set<AttemptId> started = new HashSet<>();
    private final Set<AttemptId> fetchFailures = new HashSet<>();
    /** The chosen attempt of each finished task. */
    private final Map<String, AttemptId> chosen = new HashMap<>();

    /** The same, also if its map output was lost since. */
    private final Map<String, AttemptId> results = new HashMap<>();

    private final Map<String, Set<Integer>> skipped = new HashMap<>();
    private final Map<String, Set<AttemptId>> running = new HashMap<>();

    /** The highest limit that each named queue has had. */
    private final Map<String, Integer> limits = new HashMap<>();

    private long secondAttempts;
    private long outputsLost;

    JournaledJobs(SimulatedCluster world) {
        this.world = world;
    }

    void started(AttemptId attempt) {
        require(started.add(attempt), attempt + " was started twice");
        require(workers.containsKey(attempt), attempt + " was started before its assignment was durable");
    }

    void fetchFailed(AttemptId map) {
        fetchFailures.add(map);
    }

    JobSubmission submission(String job) {
        return submissions.get(job);
    }

    /** The attempts that count for the tasks of some stages of a committed job. */
    List<AttemptId> results(String job, Predicate<StageSpec> wanted) {
        List<AttemptId> all = new ArrayList<>();
        for (StageSpec stage : submissions.get(job).stages()) {
            int tasks = wanted.test(stage) && !skipped.get(job).contains(stage.number()) ? stage.tasks() : 0;
            for (int index = 0; index < tasks; index++) {
                String task = task(new AttemptId(job, stage.number(), index, 0));
                require(results.containsKey(task), task + " has never finished");
                all.add(results.get(task));
            }
        }
        return all;
    }

    void durable(SimulatedSession session, JobRecord record) {
        records.add(record);
        if (record instanceof JobRecord.JobSubmitted submitted) {
            String submission = submitted.submission().submission();
            require(bySubmission.put(submission, submitted.job()) == null, submission + " is two jobs");
            submissions.put(submitted.job(), submitted.submission());
            skipped.put(submitted.job(), new HashSet<>());
        } else if (record instanceof JobRecord.StateChanged changed) {
            states.put(changed.job(), changed.state());
        } else if (record instanceof JobRecord.Decided decided) {
            Boolean before = decisions.put(decided.job(), decided.commit());
            require(before == null || before == decided.commit(), decided + " was decided otherwise");
            require(
                    cell(decided.job()).equals(Optional.of(decided.commit())),
                    decided + ", and the cell: " + cell(decided.job()));
        } else if (record instanceof JobRecord.Assigned assigned) {
            assigned(assigned);
        } else if (record instanceof JobRecord.MapFinished finished) {
            done(finished.attempt());
        } else if (record instanceof JobRecord.AttemptPrepared prepared) {
            done(prepared.attempt());
        } else if (record instanceof JobRecord.Planned planned) {
            done(planned.attempt());
            skipped.get(planned.job()).addAll(planned.choice().skipped());
        } else if (record instanceof JobRecord.AttemptEnded ended) {
            ended(session, ended);
        } else if (record instanceof JobRecord.MapLost lost) {
            lost(session, lost);
        } else if (record instanceof JobRecord.QueuesChanged changed) {
            changed.rules().forEach(rule -> limits.merge(rule.name(), rule.limit(), Math::max));
        }
    }

    /** The value of the write-once cell with the job's decision. */
    private Optional<Boolean> cell(String job) {
        return world.ensemble.cell(JobCore.cell(job)).map(value -> Arrays.equals(value, JobCore.cellValue(true)));
    }

    private void assigned(JobRecord.Assigned one) {
        AttemptId id = one.attempt();
        require(workers.put(id, one.worker()) == null, id + " was assigned twice");
        require(!skipped.get(id.job()).contains(id.stage()), id + " is of a skipped stage");
        require(!chosen.containsKey(task(id)), id + " is an attempt of a task that is done");
        Set<AttemptId> ofTask = running.computeIfAbsent(task(id), key -> new HashSet<>());
        require(ofTask.add(id) && ofTask.size() <= 2, "too many attempts of one task: " + ofTask);
        secondAttempts += ofTask.size() - 1;
        limits.forEach(this::checkLimit);
    }

    /** Only maps are counted, since a reduce may share its slot. */
    private void checkLimit(String queue, int limit) {
        List<AttemptId> maps = running.values().stream()
                .flatMap(Set::stream)
                .filter(id -> id.kind() == StageKind.MAP && states.get(id.job()) == JobState.RUNNING)
                .filter(id -> submissions.get(id.job()).queue().equals(queue))
                .toList();
        require(maps.size() <= limit, maps + " run in " + queue + ", whose limit is " + limit);
    }

    private void done(AttemptId id) {
        require(chosen.put(task(id), id) == null, id + " has done what was done");
        results.put(task(id), id);
        running.get(task(id)).remove(id);
    }

    private void ended(SimulatedSession session, JobRecord.AttemptEnded ended) {
        AttemptId id = ended.attempt();
        running.get(task(id)).remove(id);
        if (ended.end() == JobRecord.AttemptEnd.LOST) {
            String worker = workers.get(id);
            require(
                    !world.worker(worker).is(worker) || !world.worker(worker).runs(id) || missed(session, worker),
                    id + " was given up though it runs: " + ended.message());
        }
    }

    private void lost(SimulatedSession session, JobRecord.MapLost lost) {
        AttemptId id = chosen.remove(task(new AttemptId(lost.job(), lost.stage(), lost.task(), 0)));
        require(id != null, lost + " of a map that is not done");
        String worker = workers.get(id);
        require(
                !world.worker(worker).is(worker) || fetchFailures.contains(id) || missed(session, worker),
                id + " runs again though its output is there: " + lost.reason());
        outputsLost++;
    }

    /** Whether the leader that wrote the record had not heard from the worker for long, or is not running any more. */
    private static boolean missed(SimulatedSession session, String worker) {
        return !session.isOf(session.owner()) || ((MasterDaemon) session.owner()).missed(worker);
    }

    private static String task(AttemptId attempt) {
        return attempt.job() + "/" + attempt.stage() + "/" + attempt.task();
    }

    /** Checks the end of a job as a client saw it. */
    void told(JobStatus status) {
        JobState before = ends.put(status.job(), status.state());
        require(before == null || before == status.state(), status.job() + " ended as " + before + ", now " + status);
        require(states.get(status.job()) == status.state(), status + " was told before it was durable");
        boolean commit = status.state() == JobState.SUCCEEDED;
        require(cell(status.job()).equals(Optional.of(commit)), status + ", and the cell: " + cell(status.job()));
        if (commit) {
            int maps = results(status.job(), stage -> stage.kind() == StageKind.MAP)
                    .size();
            int reduces = results(status.job(), stage -> stage.kind() == StageKind.REDUCE)
                    .size();
            int plans = results(status.job(), stage -> stage.kind() == StageKind.PLAN)
                    .size();
            require(status.counters().get("tasks") == maps + reduces, "the counters are not exact: " + status);
            require(status.maps().done() == maps, "maps are missing: " + status);
            require(status.reduces().done() == reduces + plans, "reduces are missing: " + status);
        } else {
            boolean killed = status.state() == JobState.KILLED;
            require(
                    status.failure() != null && status.failure().code().equals("killed") == killed,
                    "the wrong reason: " + status);
        }
    }

    /**
     * Checks that replaying the journal from its start gives the same state as a new leader has, and the same snapshot.
     */
    void recovered(long epoch, Core<?, ?, ?> leader) {
        JobCore replayed = new JobCore(epoch, 1, 1, 1);
        records.forEach(replayed::apply);
        require(Arrays.deepEquals(pages(replayed), pages(leader)), "a new leader's view is not what the journal says");
    }

    private static Object[] pages(Core<?, ?, ?> core) {
        List<byte[]> pages = new ArrayList<>();
        core.capture().writeTo(pages::add);
        return pages.toArray();
    }

    void checkEnd() {
        submissions.keySet().forEach(job -> {
            JobState state = states.get(job);
            require(state != null && state.isFinal(), job + " goes on: " + state);
        });
    }

    long secondAttempts() {
        return secondAttempts;
    }

    long outputsLost() {
        return outputsLost;
    }

    Map<JobState, Integer> ends() {
        Map<JobState, Integer> count = new EnumMap<>(JobState.class);
        ends.values().forEach(state -> count.merge(state, 1, Integer::sum));
        return count;
    }
}
