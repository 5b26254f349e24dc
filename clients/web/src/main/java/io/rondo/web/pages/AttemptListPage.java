package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.bytes;
import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.badge;
import static io.rondo.web.html.Widgets.field;
import static io.rondo.web.html.Widgets.form;
import static io.rondo.web.html.Widgets.link;
import static io.rondo.web.html.Widgets.numberField;
import static io.rondo.web.html.Widgets.pager;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.select;
import static io.rondo.web.html.Widgets.table;

import io.rondo.base.text.Excerpt;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.AttemptQuery;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.web.html.Area;
import io.rondo.web.html.Html;
import io.rondo.web.html.Page;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The attempts of a job, filtered, sorted and in pages. */
final class AttemptListPage {
    private AttemptListPage() {}

    static Page of(JobClient client, String job, Parameters given) {
        AttemptQuery.Order order = Stream.of(AttemptQuery.Order.values())
                .filter(one -> one.name().equalsIgnoreCase(given.text("order")))
                .findFirst()
                .orElse(AttemptQuery.Order.EARLIEST);
        AttemptQuery query = new AttemptQuery(
                job,
                given.text("stage"),
                given.number("task", -1),
                given.text("worker"),
                given.text("show").equals("unusual"),
                order,
                given.page() - 1);
        JobProfile profile = client.profile(job);
        JobStatus status = profile.status();
        Map<String, String> stages = new LinkedHashMap<>(Map.of("", ""));
        profile.submission().stages().forEach(stage -> stages.put(stage.name(), stage.label()));
        AttemptQuery.Page found = client.attempts(query);
        int pages = (found.matches() + AttemptQuery.PAGE_SIZE - 1) / AttemptQuery.PAGE_SIZE;
        return Page.of(
                Area.JOBS,
                "Attempts of " + job,
                !status.state().isFinal(),
                tag("p.trail", link(Routes.job(job), status.name(), " ", job)),
                tag("h1", "Attempts"),
                form(
                        Routes.attempts(job),
                        select("Stage", "stage", query.stage(), stages.keySet().stream(), stages::get),
                        numberField("Task number", "task", given.text("task")),
                        field("Worker", "worker", query.worker()),
                        select("Show", "show", given.text("show"), Stream.of("", "unusual")),
                        select(
                                "First",
                                "order",
                                order.name(),
                                Stream.of(AttemptQuery.Order.values())
                                        .map(one -> one.name().toLowerCase(Locale.ROOT)))),
                tag("section", attempts(found.attempts(), profile)).with("id", "attempts"),
                pager(
                        given.keptIn(Routes.attempts(job), "stage", "task", "worker", "show", "order"),
                        query.page() + 1,
                        Math.min(pages, AttemptQuery.MAX_PAGES),
                        count(found.matches(), "attempt")
                                + (pages > AttemptQuery.MAX_PAGES ? " (filter to reach all)" : "")));
    }

    static Html attempts(List<AttemptRun> attempts, JobProfile job) {
        return table(
                List.of(
                        "Attempt",
                        "State",
                        "Worker",
                        "#Started after",
                        "#Time",
                        "#Bytes read",
                        "#Records read",
                        "#Shuffled",
                        "#Records written",
                        "#Spilled"),
                attempts.stream().map(attempt -> {
                    boolean counted = !attempt.counters().isEmpty();
                    return row(
                            row(
                                    link(
                                            Routes.attempt(attempt.id()),
                                            attempt.id().name()),
                                    job.spec(attempt.id().stage())
                                            .map(stage -> tag(
                                                    "small", stage.described().summary())),
                                    attempt.message()
                                            .lines()
                                            .findFirst()
                                            .map(line -> tag("small", Excerpt.shortened(line, 120)))),
                            state(attempt),
                            attempt.worker(),
                            duration(
                                    Math.max(0, attempt.started() - job.status().submitted())),
                            duration(attempt.millis()),
                            counted ? bytes(attempt.inputBytes()) : null,
                            counted ? count(attempt.inputRecords()) : null,
                            reported(attempt, "rondo.map-output-bytes").map(Quantities::bytes),
                            reported(attempt, "rondo.output-records").map(Quantities::count),
                            counted ? bytes(attempt.counter(AttemptRun.SPILLED_BYTES)) : null);
                }),
                "No attempt matches.");
    }

    private static Optional<Long> reported(AttemptRun attempt, String counter) {
        return Optional.ofNullable(attempt.counters().get(counter));
    }

    static Html state(AttemptRun attempt) {
        return tag(
                "span",
                badge(attempt.outcome()),
                " ",
                attempt.speculative() ? tag("span.badge.speculative", "speculative") : null);
    }
}
