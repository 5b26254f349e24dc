package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.badge;
import static io.rondo.web.html.Widgets.fact;
import static io.rondo.web.html.Widgets.facts;
import static io.rondo.web.html.Widgets.link;
import static io.rondo.web.html.Widgets.muted;
import static io.rondo.web.html.Widgets.notice;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.section;
import static io.rondo.web.html.Widgets.table;
import static io.rondo.web.html.Widgets.time;

import io.rondo.base.config.Settings;
import io.rondo.base.text.Excerpt;
import io.rondo.dfs.model.StoreUri;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.profile.Diagnosis;
import io.rondo.jobmaster.client.profile.Finding;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.FrequentKey;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.web.html.Area;
import io.rondo.web.html.Html;
import io.rondo.web.html.Page;
import io.rondo.web.html.Url;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One job: first what went wrong and why it took its time, then the measurements behind that. */
record JobPage(JobProfile job) {
    Page page(JobClient client) {
        Diagnosis diagnosis = Diagnosis.of(job);
        boolean waited =
                diagnosis.findings().stream().anyMatch(finding -> finding.cause() == Finding.Cause.WAITING_FOR_SLOTS);
        JobStatus status = job.status();
        return Page.of(
                Area.JOBS,
                status.name() + " " + status.job(),
                !status.state().isFinal(),
                tag(
                        "h1",
                        Excerpt.shortened(status.name(), 200),
                        " ",
                        tag("span.id", status.job()),
                        " ",
                        badge(status.state())),
                facts(
                        fact("Time", duration(job.millis())),
                        fact("Tasks", JobListPage.progress(status)),
                        fact("Submitted", time(status.submitted())),
                        fact(
                                "User · queue",
                                link(Area.JOBS.url().with("user", status.user()), status.user()),
                                " · ",
                                link(Area.QUEUES.url(), status.queue()))),
                tag(
                        "div",
                        status.waiting() == null
                                ? null
                                : notice(
                                        "running",
                                        "Waits for ",
                                        status.waiting().text()),
                        isEmpty(status.note()) ? null : notice("warning", status.note()),
                        outputs(),
                        rejects(),
                        failure()),
                diagnosis(diagnosis),
                tag("div", waited ? JobsAhead.section(client, status) : null),
                section("graph", "Stages", new StageGraphChart(job).html()),
                section(
                        "timeline",
                        row(
                                "Timeline",
                                link(
                                        Routes.attempts(status.job()),
                                        count(job.timeline().allAttempts(), "attempt"),
                                        " and logs →")),
                        new TimelineChart(job).html()),
                tag("div", StageSection.all(job)),
                tag(
                        "div.halves",
                        section("counters", "Counters", counters(status.counters())),
                        section("settings", "Program and settings", settings())));
    }

    private static boolean isEmpty(String text) {
        return text == null || text.isBlank();
    }

    private Html outputs() {
        List<OutputTarget> outputs = job.submission().outputs();
        return job.status().state() != JobState.SUCCEEDED || outputs.isEmpty()
                ? null
                : notice(
                        "succeeded",
                        "Output: ",
                        place(outputs.get(0)),
                        outputs.size() == 1
                                ? null
                                : row(" and ", link(Url.anchor("settings"), count(outputs.size() - 1), " more")));
    }

    private Object place(OutputTarget output) {
        return output.inStore() && job.status().state() == JobState.SUCCEEDED
                ? link(Routes.file(StoreUri.path(output.uri())), output.place())
                : output.place();
    }

    private Html rejects() {
        long rejects = job.status().counters().getOrDefault(CounterNames.REJECTED_ROWS, 0L);
        return rejects == 0 || job.status().state() != JobState.SUCCEEDED
                ? null
                : notice(
                        "warning",
                        "It set ",
                        count(rejects, "bad row"),
                        " aside. ",
                        link(Url.anchor("settings"), "See its outputs"));
    }

    private Html failure() {
        Failure failure = job.status().failure();
        Optional<Html> earlier = job.firstFailure()
                .filter(first -> failure == null || !first.id().toString().equals(failure.attempt()))
                .map(first -> tag(
                        "div",
                        tag(
                                "p",
                                "The first failure was that of ",
                                link(Routes.attempt(first.id()), first.id().name()),
                                failure == null
                                        ? " in stage " + job.label(first.id().stage())
                                        : "",
                                " on ",
                                first.worker(),
                                ", after ",
                                duration(
                                        Math.max(0, first.ended() - job.status().submitted())),
                                "."),
                        failure != null && first.message().equals(failure.message())
                                ? null
                                : tag("pre", first.message())));
        if (failure == null) {
            return earlier.map(first -> section("failure", "An attempt failed", first))
                    .orElse(null);
        }
        String attempt = isEmpty(failure.attempt())
                ? ""
                : failure.attempt().substring(failure.attempt().indexOf('/') + 1);
        return section(
                "failure",
                isEmpty(failure.user()) ? "Why it failed" : "Killed by " + failure.user(),
                tag("pre.failed", failure.message()),
                ShownStage.all(job).stream()
                        .filter(ShownStage::failed)
                        .map(stage -> tag("p", "Stage: ", stage.spec().label())),
                isEmpty(failure.where()) ? null : tag("p", "Where: ", tag("code", failure.where())),
                attempt.isEmpty()
                        ? null
                        : tag(
                                "p",
                                "Attempt and log: ",
                                link(Routes.attempt(job.status().job(), attempt), attempt),
                                isEmpty(failure.worker()) ? "" : " on " + failure.worker()),
                isEmpty(failure.log())
                        ? null
                        : tag("details", tag("summary", "The end of its log"), tag("pre", failure.log())),
                earlier);
    }

    private Html diagnosis(Diagnosis diagnosis) {
        return section(
                "why",
                job.status().state().isFinal()
                        ? "Why it took " + duration(job.millis())
                        : "Where the time has gone so far",
                diagnosis.findings().stream().map(this::finding),
                tag("p", diagnosis.summary(), diagnosis.findings().isEmpty() ? " Nothing else stands out." : ""));
    }

    private Html finding(Finding finding) {
        boolean ofStage = !finding.stage().isEmpty()
                && finding.cause() != Finding.Cause.SLOW_WORKER
                && finding.cause() != Finding.Cause.WASTED_ATTEMPTS;
        return notice(
                "warning",
                tag("h3", finding.cause().title(), " ", muted("up to ", duration(finding.millis()))),
                tag(
                        "p",
                        finding.evidence(),
                        " ",
                        link(
                                Url.anchor(ofStage ? finding.stage() : "timeline"),
                                ofStage ? "See the stage" : "See the timeline")),
                job.submission().stages().stream()
                        .filter(stage -> stage.name().equals(finding.stage())
                                && stage.description().isPresent())
                        .map(stage -> tag("p", tag("b", "Stage: "), stage.label())),
                tag("p", tag("b", "What to change: "), finding.advice()));
    }

    /** The program's counters come before the engine's. */
    static Html counters(Map<String, Long> counters) {
        return table(
                List.of("Counter", "#Value"),
                counters.keySet().stream()
                        .filter(name -> !FrequentKey.isPart(name))
                        .sorted(Comparator.comparing((String name) -> !CounterNames.isProgram(name))
                                .thenComparing(Comparator.naturalOrder()))
                        .map(name -> row(name, count(counters.get(name)))),
                "No counters.");
    }

    private Html settings() {
        JobSubmission submission = job.submission();
        List<List<Object>> rows = new ArrayList<>();
        rows.add(row("Program", tag("code", submission.code().programClass())));
        rows.add(row("Arguments", tag("code", String.join(" ", submission.code().shownArguments()))));
        submission.outputs().forEach(output -> rows.add(row("Output", place(output))));
        Map<String, Object> settings = new TreeMap<>();
        Settings.jobDefaults().forEach((key, value) -> settings.put(key, muted(value, " (default)")));
        submission.shownSettings().forEach((key, value) -> settings.put(key, tag("code", value)));
        settings.forEach((key, value) -> rows.add(row(key, value)));
        return table(List.of("Name", "Value"), rows.stream(), "");
    }
}
