package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.StageSchedule.Readiness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks what must hold after every event of a simulated history. */
final class JobInvariants {
    private final SimWorld world;
    private final Map<String, Boolean> decisions = new HashMap<>();
    private final Map<String, JobState> ends = new HashMap<>();
    private final Set<AttemptId> assigned = new HashSet<>();
    private final Map<AttemptId, Integer> starts = new HashMap<>();
    private final Set<AttemptId> fetchFailures = new HashSet<>();
    private final Set<String> chosen = new HashSet<>();
    private final Map<String, StageInvariants> stages = new HashMap<>();
    /** Running attempts by task, according to the journal. */
    private final Map<String, Set<AttemptId>> running = new HashMap<>();

    private final Set<String> draining = new HashSet<>();
    /** Workers that stopped after they were told that they can. */
    private final Set<String> left = new HashSet<>();

    final Seen seen = new Seen();
    private int checked;
    private int outputs;

    /** Counts the events that the invariants are about. */
    static final class Seen {
        long secondAttempts;
        long moved;
        long left;
        long lost;
        long skipped;
        long preempted;
        long notMadeAgain;
        long atLimit;
        long discarded;

        void add(Seen other) {
            secondAttempts += other.secondAttempts;
            moved += other.moved;
            left += other.left;
            lost += other.lost;
            skipped += other.skipped;
            preempted += other.preempted;
            notMadeAgain += other.notMadeAgain;
            atLimit += other.atLimit;
            discarded += other.discarded;
        }
    }

    JobInvariants(SimWorld world) {
        this.world = world;
    }

    void started(AttemptId attempt) {
        require(starts.merge(attempt, 1, Integer::sum) == 1, attempt + " was started twice");
    }

    /** A worker stops, as it was told that it can. */
    void left(String worker) {
        left.add(worker);
        seen.left++;
    }

    void fetchFailed(AttemptId map) {
        fetchFailures.add(map);
    }

    /**
     * Checks records that a leader has just decided: it must not give up what a worker has while that is there and was
     * heard.
     */
    void decided(SimMaster master, List<JobRecord> records) {
        checkLimits(master.core.state(), records);
        for (JobRecord record : records) {
            if (record instanceof JobRecord.MapLost lost) {
                Job job = world(master, lost.job());
                Attempt attempt = job.tasks(lost.stage()).at(lost.task()).result();
                // An output that was left behind is needed again if a stage that uses it has lost one of its own.
                boolean neededAgain = Graphs.users(job.submission().stages(), lost.stage()).stream()
                        .anyMatch(user -> hasLostAnOutput(job.tasks(user.number())));
                require(
                        !left.contains(attempt.worker()) || neededAgain,
                        attempt.id() + " runs again though its worker was allowed to stop");
                require(
                        fetchFailures.contains(attempt.id()) || gone(master, attempt.worker()),
                        attempt.id() + " runs again though its output is available: " + lost.reason());
            }
            if (record instanceof JobRecord.AttemptEnded ended && ended.end() == JobRecord.AttemptEnd.LOST) {
                String worker =
                        world(master, ended.job()).attempt(ended.attempt()).worker();
                boolean there = world.workers.get(worker).running.contains(ended.attempt());
                require(!there || gone(master, worker), ended + " though the attempt runs");
            }
        }
    }

    /** A queue gets no further slot beyond its limit. */
    private void checkLimits(JobMasterState state, List<JobRecord> records) {
        List<AttemptId> more = records.stream()
                .filter(JobRecord.Assigned.class::isInstance)
                .map(JobChanges::task)
                .toList();
        for (AttemptId id : more) {
            String queue = state.job(id.job()).submission().queue();
            int limit = state.queues().inForce(queue).limit();
            long after = slots(state, queue, more);
            require(
                    after <= Math.max(limit, slots(state, queue, List.of())),
                    more + " take " + queue + " beyond " + limit);
            seen.atLimit += after == limit ? 1 : 0;
        }
    }

    /** An attempt whose inputs are not complete shares its slot with another one of its job. */
    private static long slots(JobMasterState state, String queue, List<AttemptId> more) {
        long slots = 0;
        for (Job job : state.active()) {
            if (job.state() == JobState.RUNNING && job.submission().queue().equals(queue)) {
                slots += Collections.max(Stream.concat(job.running().stream().map(Attempt::id), more.stream())
                        .filter(id -> id.job().equals(job.id()) && id.kind() != StageKind.OUTPUT)
                        .collect(Collectors.partitioningBy(
                                id -> job.schedule().of(job.graph().find(id.stage())) == Readiness.EARLY,
                                Collectors.counting()))
                        .values());
            }
        }
        return slots;
    }

    private static boolean hasLostAnOutput(StageTasks tasks) {
        return tasks.count(StageTasks.Condition.FINISHED) > tasks.count(StageTasks.Condition.DONE);
    }

    StageInvariants stagesOf(String job) {
        return stages.computeIfAbsent(job, id -> new StageInvariants(seen));
    }

    private static Job world(SimMaster master, String job) {
        return master.core.job(job);
    }

    private boolean gone(SimMaster master, String id) {
        SimWorker worker = world.workers.get(id);
        long lastPoll = Math.max(master.lastPolls.getOrDefault(id, 0L), master.lastPause);
        return !worker.alive || world.simulation.now() - lastPoll > SimMaster.TIMEOUT;
    }

    /** Checks a status that a client has received. */
    void received(JobStatus status) {
        JobState end = ends.get(status.job());
        if (!status.state().isFinal()) {
            return; // the reply may be old
        }
        require(
                end == null || end == status.state(),
                status.job() + " ended as " + end + " and is now " + status.state());
        ends.put(status.job(), status.state());
        boolean commit = world.journal.decision(status.job()).orElseThrow();
        require(commit == (status.state() == JobState.SUCCEEDED), status + " but decided " + commit);
        JobSubmission submission = world.submissionOf(status.job());
        for (int i = 0; i < submission.outputs().size(); i++) {
            boolean visible = submission.outputs().get(i).uri().startsWith("rondo:")
                    ? world.stores.visibleInStore.contains(status.job())
                    : world.stores.published.contains(status.job() + "/" + i);
            require(visible == commit, "output " + i + " visible: " + visible + ", " + status);
        }
        if (commit) {
            stagesOf(status.job()).succeeded(status);
        } else {
            require(status.failure() != null, "no reason is given: " + status);
            String code = status.failure().code();
            require(code.equals("killed") == (status.state() == JobState.KILLED), "the wrong reason: " + status);
        }
    }

    /** Called after every event. Checks the records that have become durable since the last call. */
    void check() {
        List<JobRecord> records = world.journal.records;
        int cells = world.journal.cells.size() + world.stores.published.size();
        if (checked == records.size() && outputs == cells) {
            return;
        }
        outputs = cells;
        for (; checked < records.size(); checked++) {
            JobRecord record = records.get(checked);
            if (!record.job().isEmpty()) {
                stagesOf(record.job()).durable(record);
            }
            if (record instanceof JobRecord.Decided decided) {
                boolean truth = world.journal.decision(decided.job()).orElseThrow();
                require(truth == decided.commit(), decided + " but the cell says " + truth);
            } else if (record instanceof JobRecord.Draining order) {
                boolean changed = order.on() ? draining.add(order.worker()) : draining.remove(order.worker());
                require(changed, order + " changes nothing");
            } else if (record instanceof JobRecord.Restarted) {
                chosen.removeIf(task -> task.startsWith(record.job() + "/"));
            } else if (record instanceof JobRecord.Assigned one) {
                assigned(one);
            } else if (record instanceof JobRecord.MapFinished finished) {
                require(chosen.add(task(finished.attempt())), finished.attempt() + " finished a finished task");
                ended(finished.attempt());
            } else if (record instanceof JobRecord.AttemptPrepared prepared) {
                require(chosen.add(task(prepared.attempt())), prepared.attempt() + " finished a finished task");
                ended(prepared.attempt());
            } else if (record instanceof JobRecord.Planned planned) {
                ended(planned.attempt());
            } else if (record instanceof JobRecord.AttemptEnded ended) {
                ended(ended.attempt());
            } else if (record instanceof JobRecord.MapMoved moved) {
                require(
                        chosen.contains(map(moved.job(), moved.stage(), moved.task())),
                        moved + " of a map that is not done");
                require(suits(moved.job(), moved.worker()), moved + " mixes versions");
                seen.moved++;
            } else if (record instanceof JobRecord.MapLost lost) {
                require(chosen.remove(map(lost.job(), lost.stage(), lost.task())), "" + lost);
                seen.lost++;
            }
        }
        world.journal.cells.forEach((cell, value) -> {
            boolean commit = Arrays.equals(value, JobCore.cellValue(true));
            Boolean before = decisions.putIfAbsent(cell, commit);
            require(before == null || before == commit, cell + " changed");
        });
        for (String output : world.stores.published) {
            String job = output.substring(0, output.indexOf('/'));
            require(world.journal.decision(job).orElse(false), output + " is published without a decision");
        }
    }

    private void assigned(JobRecord.Assigned one) {
        AttemptId id = one.attempt();
        require(assigned.add(id), id + " was assigned twice");
        require(id.kind() == StageKind.OUTPUT || suits(id.job(), one.worker()), one + " mixes versions");
        require(!draining.contains(one.worker()), id + " was given to a worker that is being drained");
        require(!chosen.contains(task(id)), id + " is an attempt of a finished task");
        Set<AttemptId> ofTask = running.computeIfAbsent(task(id), key -> new HashSet<>());
        require(ofTask.add(id) && ofTask.size() <= 2, "too many attempts of one task: " + ofTask);
        seen.secondAttempts += ofTask.size() - 1;
    }

    private boolean suits(String job, String worker) {
        return stagesOf(job).suits(world.workers.get(worker).level);
    }

    private void ended(AttemptId attempt) {
        running.getOrDefault(task(attempt), new HashSet<>()).remove(attempt);
    }

    private static String map(String job, int stage, int task) {
        return task(new AttemptId(job, stage, task, 0));
    }

    private static String task(AttemptId attempt) {
        return attempt.job() + "/" + attempt.stage() + "/" + attempt.task();
    }

    /** A new leader must have the state that follows from the journal, read as a whole or through a snapshot. */
    void newTerm(SimMaster master) {
        JobCore replayed = new JobCore(master.epoch, 4, SimMaster.TIMEOUT, 100);
        world.journal.records.forEach(replayed::apply);
        replayed.commit();
        JobCore restored = new JobCore(master.epoch, 4, SimMaster.TIMEOUT, 100);
        restored.restore(pages(replayed).iterator());
        require(details(replayed).equals(details(restored)), "a snapshot differs from the journal");
        require(same(pages(replayed), pages(restored)), "a snapshot of a snapshot differs");
        require(same(pages(replayed), pages(master.core)), "the leader's state differs from the journal");
    }

    private static List<byte[]> pages(JobCore core) {
        List<byte[]> pages = new ArrayList<>();
        core.capture().writeTo(pages::add);
        return pages;
    }

    private static boolean same(List<byte[]> one, List<byte[]> other) {
        return Arrays.deepEquals(one.toArray(), other.toArray());
    }

    private List<JobDetails> details(JobCore core) {
        return world.journal.records.stream()
                .filter(record -> record instanceof JobRecord.JobSubmitted)
                .map(record -> details(core, record.job()))
                .toList();
    }

    /** Reads the job from memory or from the history. */
    private JobDetails details(JobCore core, String job) {
        return core.job(job) != null
                ? (JobDetails) core.decide(new JobCommand.Show(job), 0).reply()
                : FinishedJob.details(world.stores.history.get(job).iterator());
    }

    void checkEnd() {
        newTerm(world.master);
        for (JobDetails job : details(world.master.core)) {
            String id = job.status().job();
            require(job.status().state().isFinal(), job.status() + " is not finished");
            require(!world.stores.open.contains(id), id + " left a transaction open");
            // A worker that is cut off may continue commit work after the job has ended without it. That does not harm
            // the published output, but the worker's hidden files stay.
            boolean zombies = job.attempts().stream()
                    .anyMatch(attempt -> attempt.attempt().kind() == StageKind.OUTPUT
                            && attempt.state().equals(JobRecord.AttemptEnd.LOST.name()));
            for (int i = 0; i < job.submission().outputs().size() && !zombies; i++) {
                String output = id + "/" + i;
                require(!world.stores.reserved.contains(output), output + " is still reserved");
                require(!world.stores.ready.contains(output), output + " left something behind");
            }
        }
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
