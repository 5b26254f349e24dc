package io.rondo.cli;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.CommandFailure;
import io.rondo.base.text.Json;
import io.rondo.base.text.JsonObject;
import io.rondo.client.engine.IdleRuns;
import io.rondo.engine.recorded.CountedWarnings;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.protocol.ClientProtocol.AttemptInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.LostWorker;
import io.rondo.jobmaster.client.protocol.ClientProtocol.SetAsideJob;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerList;
import io.rondo.jobmaster.client.protocol.HeapUse;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobWait;
import io.rondo.jobmaster.client.protocol.StageProfile;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The documents about jobs that {@code --json} prints, each on one line. Fields may be added, but never renamed or
 * removed. Times are milliseconds since 1970, or 0 if not known yet.
 */
final class JobJson {
    private JobJson() {}

    /** The state of a running or finished job, with its warnings and those of this command. */
    static String job(JobStatus status, List<OutputTarget> outputs) {
        return Json.of(document(status, outputs));
    }

    static JsonObject document(JobStatus status, List<OutputTarget> outputs) {
        return fields(status, outputs)
                .with(
                        "warnings",
                        Stream.concat(
                                        Warnings.ofCommand().stream(),
                                        warnings(status).filter(text -> !Warnings.isKept(text)))
                                .toList());
    }

    private static Stream<String> warnings(JobStatus status) {
        return Stream.concat(
                        CountedWarnings.of(status.counters()).stream(),
                        Stream.ofNullable(status.failure())
                                .flatMap(failure -> Warnings.inFailure(failure.code(), failure.message()).stream()))
                .distinct();
    }

    private static JsonObject fields(JobStatus status, List<OutputTarget> outputs) {
        JsonObject fields = new JsonObject();
        fields.with("job", status.job());
        fields.with("name", status.name());
        fields.with("user", status.user());
        fields.with("queue", status.queue());
        fields.with("state", status.state());
        if (status.waiting() != null) {
            JobWait wait = status.waiting();
            fields.with(
                    "waiting",
                    new JsonObject()
                            .with("reason", wait.reason())
                            .with("tasks", wait.tasks())
                            .with("text", wait.text()));
        }
        if (status.note() != null && !status.note().isEmpty()) {
            fields.with("note", status.note());
        }
        fields.with("submitted", status.submitted());
        fields.with("finished", status.finished());
        fields.with("maps", progress(status.maps()));
        fields.with("reduces", progress(status.reduces()));
        if (ShownStages.several(status)) {
            fields.with("stages", status.stages().stream().map(JobJson::stage).toList());
        }
        fields.with("outputs", outputs.stream().map(OutputTarget::uri).toList());
        Map<String, Long> counters = new TreeMap<>(status.counters());
        counters.keySet().removeIf(CountedWarnings::isPart);
        fields.with("counters", counters);
        if (status.counters().containsKey(CounterNames.REJECTED_ROWS)) {
            fields.with("rejects", status.counters().get(CounterNames.REJECTED_ROWS));
        }
        fields.with("warnings", warnings(status).toList());
        if (IdleRuns.isIdle(status.job())) {
            fields.with("nothingNew", true);
        }
        if (status.failure() != null) {
            fields.with("failure", failure(status.failure()));
        }
        return fields;
    }

    private static JsonObject stage(StageStatus stage) {
        return new JsonObject()
                .with("name", stage.name())
                .with("steps", stage.steps())
                .withAll(progress(stage.progress()))
                .with("skipped", stage.skipped());
    }

    private static JsonObject progress(StageProgress stage) {
        return new JsonObject()
                .with("tasks", stage.tasks())
                .with("running", stage.running())
                .with("done", stage.done());
    }

    static JsonObject failure(Failure failure) {
        return new JsonObject()
                .with("kind", failure.kind())
                .with("code", failure.code())
                .with("where", failure.where())
                .with("attempt", failure.attempt())
                .with("message", failure.message())
                .with("log", Objects.requireNonNullElse(failure.log(), ""));
    }

    /** The end of a workflow, with all its jobs and the outputs that they have left. */
    static String workflow(String name, WorkflowEnd end, List<ReportingEngine.Ended> jobs) {
        JsonObject fields = new JsonObject();
        fields.with("name", name);
        fields.with("state", end.state());
        fields.with(
                "outputs",
                jobs.stream()
                        .filter(job -> job.status().state() == JobState.SUCCEEDED)
                        .flatMap(job -> job.outputs().stream())
                        .map(OutputTarget::uri)
                        .distinct()
                        .toList());
        fields.with(
                "jobs",
                jobs.stream().map(job -> fields(job.status(), job.outputs())).toList());
        fields.with("warnings", Warnings.ofCommand());
        if (end.failure() != null) {
            fields.with("failure", failure(end.failure()));
        }
        return fields.toString();
    }

    /** The id of a job that was submitted with {@code --detach}. */
    static String submitted(String job) {
        return new JsonObject()
                .with("job", job)
                .with("warnings", Warnings.ofCommand())
                .toString();
    }

    /** A command that a signal or {@code System.exit} ended without the end of a job, with the fields of a refusal. */
    static String endedEarly(boolean signal, int exitCode, String message) {
        return CommandFailure.document(
                        signal ? "INTERRUPTED" : "REFUSED",
                        exitCode,
                        ErrorKind.USER,
                        signal ? "interrupted" : "program-exited",
                        message)
                .toString();
    }

    /** @param outputs finds the outputs of a job by its id */
    static String list(JobList list, Function<String, List<OutputTarget>> outputs) {
        return new JsonObject()
                .with(
                        "jobs",
                        list.jobs().stream()
                                .map(job -> fields(job, outputs.apply(job.job())))
                                .toList())
                .with(
                        "setAside",
                        list.setAside().stream().map(JobJson::setAside).toList())
                .with("incomplete", list.incomplete())
                .with("next", list.next())
                .toString();
    }

    private static JsonObject setAside(SetAsideJob job) {
        return new JsonObject()
                .with("job", job.job())
                .with("name", job.name())
                .with("user", job.user())
                .with("cause", job.cause());
    }

    static String details(JobDetails details, List<StageProfile> profiles) {
        JobSubmission submission = details.submission();
        JsonObject fields = fields(details.status(), submission.outputs());
        fields.with("program", submission.code().programClass());
        fields.with("arguments", submission.code().shownArguments());
        fields.with(
                "attempts", details.attempts().stream().map(JobJson::attempt).toList());
        fields.with("moreAttempts", details.unnamed());
        fields.with("plan", new StageReport(submission.stages(), profiles).json());
        return fields.toString();
    }

    static JsonObject withHeap(JsonObject fields, Optional<HeapUse> heap) {
        heap.ifPresent(use -> fields.with("heapUsedBytes", use.usedBytes())
                .with("heapMaxBytes", use.maxBytes())
                .with("gcMillis", use.gcMillis()));
        return fields;
    }

    private static JsonObject attempt(AttemptInfo attempt) {
        return new JsonObject()
                .with("attempt", attempt.attempt())
                .with("worker", attempt.worker())
                .with("state", attempt.state())
                .with("started", attempt.started())
                .with("ended", attempt.ended())
                .with("message", attempt.message());
    }

    static String workers(WorkerList list) {
        return Json.of(new JsonObject()
                .with("workers", list.workers().stream().map(JobJson::worker).toList())
                .with("lost", list.lost().stream().map(JobJson::lost).toList()));
    }

    private static JsonObject lost(LostWorker worker) {
        return new JsonObject()
                .with("worker", worker.worker())
                .with("host", worker.host())
                .with("lastHeard", worker.lastHeard());
    }

    private static JsonObject worker(WorkerInfo worker) {
        return new JsonObject()
                .with("worker", worker.worker())
                .with("host", worker.host())
                .with("state", worker.state())
                .with("slots", worker.slots())
                .with("running", worker.running())
                .with("outputs", worker.outputs())
                .with("failures", worker.failures())
                .with("taskUsers", worker.isolating())
                .with("version", worker.version())
                .with("level", worker.level())
                .with("taskMemoryBytes", worker.memory().total());
    }
}
