package io.rondo.jobmaster.server.core;

import static io.rondo.jobmaster.server.core.JobInvariants.require;

import io.rondo.dfs.model.ChunkRef;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Follows one job through its durable records, and checks in the plainest way which of its tasks run and count. */
final class StageInvariants {
    private JobSubmission submission;
    private List<StageSpec> stages;
    private final JobInvariants.Seen seen;
    private final Map<Integer, Choice> choices = new HashMap<>();

    /** The attempt of each task that was chosen last. */
    private final Map<TaskOf, AttemptId> results = new HashMap<>();

    private final Set<TaskOf> lost = new HashSet<>();
    private boolean committing;

    private record TaskOf(int stage, int index) {}

    StageInvariants(JobInvariants.Seen seen) {
        this.seen = seen;
    }

    /** Whether a worker of this level may run the job's tasks and hold their outputs. */
    boolean suits(int level) {
        return level == submission.level();
    }

    void durable(JobRecord record) {
        submission = Graphs.after(submission, record);
        stages = submission.stages();
        if (record instanceof JobRecord.Restarted) {
            require(!committing, record + " during the commit");
            seen.discarded += results.size();
            choices.clear();
            results.clear();
            lost.clear();
        } else if (record instanceof JobRecord.Assigned one && one.attempt().kind() != StageKind.OUTPUT) {
            assigned(one.attempt());
        } else if (record instanceof JobRecord.MapFinished one) {
            finished(one.attempt());
        } else if (record instanceof JobRecord.AttemptPrepared one) {
            finished(one.attempt());
        } else if (record instanceof JobRecord.Planned one) {
            require(choices.put(one.attempt().stage(), one.choice()) == null, one + " is a second choice");
            finished(one.attempt());
            seen.skipped += one.choice().skipped().size();
        } else if (record instanceof JobRecord.MapLost one) {
            lost.add(new TaskOf(one.stage(), one.task()));
        } else if (record instanceof JobRecord.AttemptEnded one && one.message().contains("gave up its slot")) {
            seen.preempted++;
        } else if (record instanceof JobRecord.StateChanged one && one.state() == JobState.PREPARING) {
            require(tasksOf(stage -> true).allMatch(results::containsKey), one + " though a task has not finished");
            committing = true;
            seen.notMadeAgain += lost.size();
        }
    }

    private void assigned(AttemptId id) {
        StageSpec stage = Graphs.find(stages, id.stage());
        require(!skipped(id.stage()), id + " is of a skipped stage");
        require(mustRun(new TaskOf(id.stage(), id.task())), id + " runs though nobody needs it");
        require(stage.awaits().stream().allMatch(this::complete), id + " starts before what it awaits is complete");
        for (int read : stage.reads()) {
            require(
                    complete(read)
                            || Graphs.inputs(Graphs.find(stages, read)).stream().allMatch(this::complete),
                    id + " starts though the stage that it reads cannot");
        }
    }

    private void finished(AttemptId id) {
        require(!committing, id + " finished during the commit");
        results.put(new TaskOf(id.stage(), id.task()), id);
        lost.remove(new TaskOf(id.stage(), id.task()));
    }

    private boolean mustRun(TaskOf task) {
        return !results.containsKey(task)
                || lost.contains(task)
                        && tasksOf(user -> Graphs.inputs(user).contains(task.stage()))
                                .anyMatch(this::mustRun);
    }

    private boolean complete(int number) {
        return tasksOf(stage -> stage.number() == number)
                .allMatch(task -> results.containsKey(task) && !lost.contains(task));
    }

    private boolean skipped(int number) {
        return choices.values().stream().anyMatch(choice -> choice.skipped().contains(number));
    }

    private Stream<TaskOf> tasksOf(Predicate<StageSpec> wanted) {
        return stages.stream()
                .filter(stage -> wanted.test(stage) && !skipped(stage.number()))
                .flatMap(stage -> IntStream.range(0, stage.tasks()).mapToObj(task -> new TaskOf(stage.number(), task)));
    }

    /** Checks what a task was told of a planning stage that it awaits. */
    void toldChoice(int stage, MapLocations reply) {
        require(
                reply.skipped()
                        ? skipped(stage)
                        : Arrays.equals(
                                reply.choice().content(), choices.get(stage).content()),
                reply + " is not what the journal says");
    }

    /** Checks the manifests that go into the commit. */
    void prepared(List<ChunkRef> manifests) {
        List<ChunkRef> wanted = tasksOf(StageSpec::writes)
                .map(results::get)
                .map(CoreDriver::manifest)
                .toList();
        require(manifests.equals(wanted), manifests + " are committed, not " + wanted);
    }

    void succeeded(JobStatus status) {
        require(
                status.maps().done()
                        == tasksOf(stage -> stage.kind() == StageKind.MAP).count(),
                "maps without a chosen attempt: " + status);
        require(
                status.reduces().done()
                        == tasksOf(stage -> stage.kind() != StageKind.MAP).count(),
                "reduces without a chosen attempt: " + status);
        List<AttemptId> counted = tasksOf(stage -> stage.kind() != StageKind.PLAN)
                .map(results::get)
                .toList();
        require(
                status.counters().getOrDefault("tasks", 0L) == counted.size()
                        && status.counters().getOrDefault("attempts", 0L)
                                == counted.stream()
                                        .mapToLong(AttemptId::attempt)
                                        .sum(),
                "the counters are not those of " + counted + ": " + status);
    }
}
