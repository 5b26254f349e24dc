package io.rondo.jobmaster.server.core;

import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Answers questions about lists of stages, independently of {@link JobGraph}. */
final class Graphs {
    private Graphs() {}

    static JobSubmission submission(String id, String name, List<OutputTarget> outputs, List<StageSpec> stages) {
        return new JobSubmission(
                id,
                name,
                "u",
                new ProgramCode("P", List.of(), List.of()),
                JobLevel.stamp("f"),
                JobSubmission.fileOf(id),
                maps(stages),
                reduces(stages),
                outputs,
                Map.of(),
                stages);
    }

    /** The same job of another person. An empty {@code queue} is the person's own. */
    static JobSubmission of(String person, String queue, JobSubmission job) {
        return of(person, Map.of("rondo.queue", queue), job);
    }

    /** The same job of another person, with these settings. */
    static JobSubmission of(String person, Map<String, String> settings, JobSubmission job) {
        return new JobSubmission(
                job.submission(),
                job.name(),
                person,
                job.code(),
                job.fingerprint(),
                job.jobFile(),
                job.mapTasks(),
                job.reduceTasks(),
                job.outputs(),
                settings,
                job.stages());
    }

    static JobSubmission atLevel(int level, JobSubmission job) {
        return job.planned(level + ":f", job.stages());
    }

    /** A job's submission after one of its records. */
    static JobSubmission after(JobSubmission job, JobRecord record) {
        if (record instanceof JobRecord.JobSubmitted submitted) {
            return submitted.submission();
        }
        return record instanceof JobRecord.Restarted restarted
                ? job.planned(restarted.fingerprint(), job.stages())
                : job;
    }

    static int maps(List<StageSpec> stages) {
        return stages.stream()
                .filter(stage -> stage.kind() == StageKind.MAP)
                .mapToInt(StageSpec::tasks)
                .sum();
    }

    static int reduces(List<StageSpec> stages) {
        return stages.stream().mapToInt(StageSpec::tasks).sum() - maps(stages);
    }

    static StageSpec find(List<StageSpec> stages, int number) {
        return stages.stream()
                .filter(stage -> stage.number() == number)
                .findFirst()
                .orElseThrow();
    }

    /** In the order in which tasks fetch them. */
    static List<Integer> inputs(StageSpec stage) {
        return Stream.concat(stage.awaits().stream(), stage.reads().stream()).toList();
    }

    static List<StageSpec> users(List<StageSpec> stages, int number) {
        return stages.stream().filter(stage -> inputs(stage).contains(number)).toList();
    }

    /** The report of a map or reduce that has succeeded. Its counters and its manifest tell which attempt it was. */
    static Report success(List<StageSpec> stages, AttemptId id) {
        Map<String, Long> counters = Map.of("tasks", 1L, "attempts", (long) id.attempt());
        ChunkRef manifest = CoreDriver.manifest(id);
        return users(stages, id.stage()).isEmpty()
                ? new Report.Prepared(id, manifest, counters)
                : new Report.MapDone(
                        id, id.task() * 31, counters, find(stages, id.stage()).writes() ? manifest : null);
    }
}
