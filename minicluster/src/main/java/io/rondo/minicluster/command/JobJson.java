package io.rondo.minicluster.command;

import io.rondo.base.text.Json;
import io.rondo.jobmaster.client.protocol.ClientProtocol.AttemptInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.SetAsideJob;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobWait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The documents about jobs that {@code --json} prints, each on one line. Fields may be added, but never renamed or
 * removed. Times are milliseconds since 1970, or 0 if not known yet.
 */
final class JobJson {
    private JobJson() {}

    /** The state of a running or finished job. */
    static String job(JobStatus status, List<OutputTarget> outputs) {
        return Json.of(fields(status, outputs));
    }

    private static Map<String, Object> fields(JobStatus status, List<OutputTarget> outputs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("job", status.job());
        fields.put("name", status.name());
        fields.put("user", status.user());
        fields.put("queue", status.queue());
        fields.put("state", status.state());
        if (status.waiting() != null) {
            JobWait wait = status.waiting();
            fields.put(
                    "waiting",
                    new TreeMap<>(Map.of("reason", wait.reason(), "tasks", wait.tasks(), "text", wait.text())));
        }
        fields.put("submitted", status.submitted());
        fields.put("finished", status.finished());
        fields.put("maps", progress(status.maps()));
        fields.put("reduces", progress(status.reduces()));
        if (ShownStages.several(status)) {
            fields.put("stages", status.stages().stream().map(JobJson::stage).toList());
        }
        fields.put("outputs", outputs.stream().map(OutputTarget::uri).toList());
        fields.put("counters", new TreeMap<>(status.counters()));
        if (status.failure() != null) {
            fields.put("failure", failure(status.failure()));
        }
        return fields;
    }

    private static Map<String, Object> stage(StageStatus stage) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", stage.name());
        fields.put("steps", stage.steps());
        fields.putAll(progress(stage.progress()));
        fields.put("skipped", stage.skipped());
        return fields;
    }

    private static Map<String, Object> progress(StageProgress stage) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("tasks", stage.tasks());
        fields.put("running", stage.running());
        fields.put("done", stage.done());
        return fields;
    }

    private static Map<String, Object> failure(Failure failure) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", failure.kind());
        fields.put("code", failure.code());
        fields.put("where", failure.where());
        fields.put("attempt", failure.attempt());
        fields.put("message", failure.message());
        return fields;
    }

    /** The end of a workflow, with all its jobs and the outputs that they have left. */
    static String workflow(String name, WorkflowEnd end, List<ReportingEngine.Ended> jobs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("state", end.state());
        fields.put(
                "outputs",
                jobs.stream()
                        .filter(job -> job.status().state() == JobState.SUCCEEDED)
                        .flatMap(job -> job.outputs().stream())
                        .map(OutputTarget::uri)
                        .distinct()
                        .toList());
        fields.put(
                "jobs",
                jobs.stream().map(job -> fields(job.status(), job.outputs())).toList());
        if (end.failure() != null) {
            fields.put("failure", failure(end.failure()));
        }
        return Json.of(fields);
    }

    /** The id of a job that was submitted with {@code --detach}. */
    static String submitted(String job) {
        return Json.of(Map.of("job", job));
    }

    /** A command that a signal or {@code System.exit} ended without the end of a job, with the fields of a refusal. */
    static String endedEarly(boolean signal, int exitCode, String message) {
        Map<String, Object> failure = new LinkedHashMap<>();
        failure.put("kind", "USER");
        failure.put("code", signal ? "interrupted" : "program-exited");
        failure.put("message", message);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("state", signal ? "INTERRUPTED" : "REFUSED");
        fields.put("exitCode", exitCode);
        fields.put("failure", failure);
        return Json.of(fields);
    }

    /** @param outputs finds the outputs of a job by its id */
    static String list(JobList list, Function<String, List<OutputTarget>> outputs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(
                "jobs",
                list.jobs().stream()
                        .map(job -> fields(job, outputs.apply(job.job())))
                        .toList());
        fields.put("setAside", list.setAside().stream().map(JobJson::setAside).toList());
        fields.put("incomplete", list.incomplete());
        fields.put("next", list.next());
        return Json.of(fields);
    }

    private static Map<String, Object> setAside(SetAsideJob job) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("job", job.job());
        fields.put("name", job.name());
        fields.put("user", job.user());
        fields.put("cause", job.cause());
        return fields;
    }

    static String details(JobDetails details) {
        JobSubmission submission = details.submission();
        Map<String, Object> fields = fields(details.status(), submission.outputs());
        fields.put("program", submission.code().programClass());
        fields.put("arguments", submission.code().shownArguments());
        fields.put("attempts", details.attempts().stream().map(JobJson::attempt).toList());
        fields.put("moreAttempts", details.unnamed());
        return Json.of(fields);
    }

    private static Map<String, Object> attempt(AttemptInfo attempt) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("attempt", attempt.attempt());
        fields.put("worker", attempt.worker());
        fields.put("state", attempt.state());
        fields.put("started", attempt.started());
        fields.put("ended", attempt.ended());
        fields.put("message", attempt.message());
        return fields;
    }

    static String workers(List<WorkerInfo> workers) {
        return Json.of(Map.of("workers", workers.stream().map(JobJson::worker).toList()));
    }

    private static Map<String, Object> worker(WorkerInfo worker) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("worker", worker.worker());
        fields.put("host", worker.host());
        fields.put("state", worker.state());
        fields.put("slots", worker.slots());
        fields.put("running", worker.running());
        fields.put("outputs", worker.outputs());
        fields.put("failures", worker.failures());
        fields.put("taskUsers", worker.isolating());
        return fields;
    }
}
