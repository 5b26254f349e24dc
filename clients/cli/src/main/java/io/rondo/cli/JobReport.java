package io.rondo.cli;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Excerpt;
import io.rondo.base.text.Quantities;
import io.rondo.client.engine.IdleRuns;
import io.rondo.command.ExitCode;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.FailureText;
import io.rondo.jobmaster.client.protocol.ClientProtocol.AttemptInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.SetAsideJob;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageSpec;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** Formats jobs as text for people. */
final class JobReport {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private static final int MAX_LISTED_CHARACTERS = 200;

    private JobReport() {}

    /**
     * The result of a finished job: its outputs and counters, or the first failure with its position, worker and log.
     */
    static String ending(JobStatus status, List<OutputTarget> outputs) {
        if (IdleRuns.isIdle(status.job())) {
            return ControlCharacters.escaped(status.note());
        }
        StringBuilder text = new StringBuilder();
        if (status.state() == JobState.SUCCEEDED) {
            text.append(status.job())
                    .append(" succeeded in ")
                    .append(seconds(status))
                    .append(" s.");
            Long read = status.counters().get("rondo.map-input-records");
            if (read != null) {
                text.append(" It read ")
                        .append(Quantities.count(read, "record"))
                        .append(" and wrote ")
                        .append(Quantities.count(status.counters().getOrDefault("rondo.output-records", 0L)))
                        .append('.');
            }
            Long rejects = status.counters().get(CounterNames.REJECTED_ROWS);
            if (rejects != null) {
                text.append(" It set ")
                        .append(Quantities.count(rejects, "bad row"))
                        .append(" aside.");
            }
            new TreeMap<>(status.counters()).forEach((name, value) -> {
                if (CounterNames.isProgram(name)) {
                    text.append("\n  ").append(name).append(" = ").append(value);
                }
            });
            outputs.forEach(output ->
                    text.append("\n  ").append(output.name()).append(": ").append(readable(output.place())));
            return text.toString();
        }
        return FailureText.of(status);
    }

    private static void append(StringBuilder text, String label, String value) {
        if (value != null && !value.isBlank()) {
            text.append('\n').append(label).append(value);
        }
    }

    private static String readable(String uri) {
        return uri.startsWith("file:") ? LocalStorage.path(uri).toString() : uri;
    }

    private static String seconds(JobStatus status) {
        return String.format(Locale.ROOT, "%.1f", Math.max(0, status.finished() - status.submitted()) / 1000.0);
    }

    /** @param now in ms since 1970, for the time of running jobs */
    static String list(JobList list, long now) {
        List<JobStatus> jobs = list.jobs();
        String missing = list.incomplete()
                ? "\nFinished jobs may be missing: the store does not answer. bin/ring status shows why."
                : "";
        if (jobs.isEmpty() && list.setAside().isEmpty()) {
            return "No jobs." + missing;
        }
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "%-16s %-11s %-20s %-12s %-20s %-12s %s",
                "JOB",
                "STATE",
                "SUBMITTED",
                "TIME",
                "PROGRESS",
                "USER",
                "NAME"));
        for (JobStatus job : jobs) {
            text.append(String.format(
                    Locale.ROOT,
                    "%n%-16s %-11s %-20s %-12s %-20s %-12s %s",
                    job.job(),
                    ProgressDisplay.word(job.state()),
                    time(job.submitted()),
                    Quantities.duration(job.millis(now)),
                    job.maps().done() + "/" + job.maps().tasks() + " maps "
                            + job.reduces().done() + "/" + job.reduces().tasks() + " red.",
                    listed(job.user()),
                    listed(job.name())));
            append(text, "  ", WaitNotice.text(job.waiting()));
        }
        for (SetAsideJob job : list.setAside()) {
            text.append(String.format(
                    Locale.ROOT,
                    "%n%-16s %-11s %s%n  The master could not read this job:"
                            + " %s%n  bin/jobs remove %s removes what is left of it.",
                    job.job(),
                    "set aside",
                    listed(job.name()),
                    job.cause(),
                    job.job()));
        }
        if (!list.next().isEmpty()) {
            text.append("\nFor earlier ones, add --before ").append(list.next());
        }
        return text.append(missing).toString();
    }

    /** Everybody sees the list, so a name must neither forge a row nor push the others off the screen. */
    private static String listed(String name) {
        return ControlCharacters.escaped(Excerpt.shortened(String.valueOf(name), MAX_LISTED_CHARACTERS));
    }

    static String details(JobDetails details, List<StageProfile> profiles) {
        JobStatus status = details.status();
        StringBuilder text = new StringBuilder();
        text.append("job:       ")
                .append(status.job())
                .append("  (")
                .append(status.name())
                .append(')');
        text.append("\nstate:     ").append(ProgressDisplay.word(status.state()));
        append(text, "note:      ", status.note());
        text.append("\nuser:      ").append(status.user());
        text.append("\nqueue:     ").append(status.queue());
        append(
                text,
                "waits for: ",
                status.waiting() == null ? "" : status.waiting().text());
        text.append("\nsubmitted: ").append(time(status.submitted()));
        if (status.finished() > 0) {
            text.append("\nfinished:  ").append(time(status.finished()));
            text.append("\ntook:      " + Quantities.duration(status.millis(status.finished())) + "; bin/jobs why "
                    + status.job() + " says why");
        }
        text.append("\nprogram:   ").append(details.submission().code().programClass());
        text.append(' ').append(String.join(" ", details.submission().code().shownArguments()));
        details.submission()
                .outputs()
                .forEach(output -> text.append("\noutput:    ").append(output.place()));
        if (status.failure() != null) {
            text.append("\ncode:      ").append(status.failure().code());
            text.append("\nfailure:   ").append(ending(status, List.of()));
        }
        if (ShownStages.several(status)) {
            text.append("\nstages:");
            status.stages().forEach(stage -> text.append(line(stage)));
        }
        List<StageSpec> stages = details.submission().stages();
        if (stages.stream().anyMatch(stage -> stage.description().isPresent())) {
            text.append("\nplan:\n")
                    .append(new StageReport(stages, profiles).text().indent(2).stripTrailing());
        }
        text.append("\nattempts:");
        if (details.unnamed() > 0) {
            text.append(" (and ").append(details.unnamed()).append(" more)");
        }
        for (AttemptInfo attempt : details.attempts()) {
            text.append(String.format(
                    Locale.ROOT,
                    "%n  %-32s %-12s %-20s %-20s %-12s %s",
                    attempt.attempt(),
                    attempt.state().toLowerCase(Locale.ROOT),
                    attempt.worker(),
                    time(attempt.started()),
                    attempt.ended() == 0 ? "" : Quantities.duration(Math.max(0, attempt.ended() - attempt.started())),
                    attempt.message() == null ? "" : attempt.message()));
        }
        if (!status.counters().isEmpty()) {
            text.append("\ncounters:");
            new TreeMap<>(status.counters())
                    .forEach((name, value) ->
                            text.append("\n  ").append(name).append(" = ").append(value));
        }
        return text.toString();
    }

    private static String line(StageStatus stage) {
        String done = stage.skipped()
                ? "skipped"
                : stage.progress().done() + "/" + stage.progress().tasks();
        return String.format(Locale.ROOT, "%n  %-10s %-12s %s", stage.name(), done, stage.steps());
    }

    private static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    /**
     * The exit code for a finished job. A refused input or output counts as a bad argument, since the submitter has to
     * change it.
     */
    static ExitCode exitCode(JobStatus end) {
        if (end.state() == JobState.SUCCEEDED) {
            return ExitCode.SUCCEEDED;
        }
        boolean refused = end.failure() != null
                && end.failure().kind().equals(ErrorKind.USER.name())
                && (end.failure().code().matches("(input|output|bucket|position)-.*|no-such-bucket|file-corrupt")
                        || (end.failure().code().matches("access-denied|connector-refused") && ranNoTask(end)));
        return refused ? ExitCode.BAD_USE : ExitCode.FAILED;
    }

    /** On Spark, the steps of outputs are no attempts. */
    private static boolean ranNoTask(JobStatus end) {
        String attempt = end.failure().attempt();
        return end.maps().done() == 0 && (attempt.isEmpty() || attempt.contains("/output-"));
    }
}
