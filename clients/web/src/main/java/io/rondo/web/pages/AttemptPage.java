package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.duration;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.fact;
import static io.rondo.web.html.Widgets.facts;
import static io.rondo.web.html.Widgets.link;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.section;
import static io.rondo.web.html.Widgets.time;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.AttemptQuery;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.HeapUse;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.TaskStack;
import io.rondo.web.html.Area;
import io.rondo.web.html.Html;
import io.rondo.web.html.Page;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One attempt with its stack, log and counters, and the other attempts of its task. */
final class AttemptPage {
    private static final Pattern NAME = Pattern.compile("(\\w+)-(\\d{1,9})-\\d+");
    private static final int TAIL_CHARACTERS = 50_000;

    private AttemptPage() {}

    /** Empty if the job has no attempt of this name. */
    static Optional<Page> of(JobClient client, String job, String name, Parameters given) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        JobProfile profile = client.profile(job);
        JobStatus status = profile.status();
        List<AttemptRun> task = client.attempts(new AttemptQuery(
                        job,
                        parts.group(1),
                        Integer.parseInt(parts.group(2)),
                        "",
                        false,
                        AttemptQuery.Order.EARLIEST,
                        0))
                .attempts();
        boolean whole = given.text("log").equals("whole");
        return task.stream()
                .filter(attempt -> attempt.id().name().equals(name))
                .findFirst()
                .map(attempt -> Page.of(
                        Area.JOBS,
                        name + " of " + job,
                        !status.state().isFinal() && !whole,
                        tag(
                                "p.trail",
                                link(Routes.job(job), status.name(), " ", job),
                                " / ",
                                link(Routes.attempts(job), "Attempts")),
                        tag("h1", name, " ", AttemptListPage.state(attempt)),
                        facts(
                                fact("Time", duration(attempt.millis())),
                                fact("Started", time(attempt.started())),
                                fact("Worker", attempt.worker()),
                                HeapUse.in(attempt.counters()).map(heap -> fact("Memory", heap.text()))),
                        tag(
                                "div",
                                attempt.message().isEmpty()
                                        ? null
                                        : section(
                                                "failure",
                                                "Why it ended",
                                                tag("pre", attempt.message()),
                                                where(status, attempt))),
                        tag(
                                "div",
                                profile.spec(attempt.id().stage())
                                        .map(stage -> section(
                                                "steps",
                                                "Steps of stage " + stage.name(),
                                                StepList.whole(stage, attempt.counters())
                                                        .html()))),
                        tag(
                                "div",
                                attempt.outcome() == AttemptRun.Outcome.RUNNING ? stack(client, attempt.id()) : null),
                        log(client, attempt.id(), whole),
                        section("attempts", "Attempts of this task", AttemptListPage.attempts(task, profile)),
                        section("counters", "Counters", JobPage.counters(attempt.counters()))));
    }

    /** The master keeps the record only of the failure that has ended the job. */
    private static Optional<Html> where(JobStatus job, AttemptRun attempt) {
        return Optional.ofNullable(job.failure())
                .filter(failure -> attempt.id().toString().equals(failure.attempt()))
                .map(Failure::where)
                .filter(where -> !where.isBlank())
                .map(where -> tag("p", "Where: ", tag("code", where)));
    }

    /** A stack that cannot be fetched must not cost the rest of the page. */
    private static Html stack(JobClient client, AttemptId attempt) {
        try {
            TaskStack stack = client.stacks(attempt.job(), attempt.name()).stacks().stream()
                    .findFirst()
                    .orElseGet(() -> TaskStack.notRunning(attempt));
            return section(
                    "stack",
                    "Stack",
                    tag("p.muted", stack.state(), stack.heap().map(heap -> " · " + heap.text())),
                    stack.frames().isEmpty() ? null : tag("pre", String.join("\n", stack.frames())));
        } catch (RondoException e) {
            return section("stack", "Stack", tag("p.empty", e.getMessage()));
        }
    }

    private static Html log(JobClient client, AttemptId attempt, boolean whole) {
        String log = client.log(attempt);
        int from = whole ? 0 : Math.max(0, log.length() - TAIL_CHARACTERS);
        return section(
                "log",
                from == 0
                        ? "Log"
                        : row("The end of the log", link(Routes.attempt(attempt).with("log", "whole"), "Whole log →")),
                log.isEmpty()
                        ? tag("p.empty", "The attempt has printed nothing.")
                        : tag("div.log", tag("pre", log.substring(from))).with("tabindex", 0));
    }
}
