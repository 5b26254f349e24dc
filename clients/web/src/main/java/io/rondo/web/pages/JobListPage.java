package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.badge;
import static io.rondo.web.html.Widgets.field;
import static io.rondo.web.html.Widgets.form;
import static io.rondo.web.html.Widgets.link;
import static io.rondo.web.html.Widgets.meter;
import static io.rondo.web.html.Widgets.notice;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.select;
import static io.rondo.web.html.Widgets.table;
import static io.rondo.web.html.Widgets.time;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Excerpt;
import io.rondo.base.time.Clock;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.web.html.Area;
import io.rondo.web.html.Html;
import io.rondo.web.html.Page;
import io.rondo.web.html.Url;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** All jobs, the newest first. */
final class JobListPage {
    static final int PAGE_SIZE = 50;

    private JobListPage() {}

    static Page of(JobClient client, Parameters given) {
        JobFilter filter = JobFilter.of(given.text("user"), given.text("state"), given.text("name"));
        JobList list = client.search(PAGE_SIZE, given.text("before"), filter);
        List<JobStatus> found = Stream.concat(
                        withId(client, filter)
                                .filter(job -> list.jobs().stream()
                                        .noneMatch(other -> other.job().equals(job.job())))
                                .stream(),
                        list.jobs().stream())
                .toList();
        Url newest = given.keptIn(Area.JOBS.url(), "name", "user", "state");
        boolean first = given.text("before").isEmpty();
        boolean stoppedEarly = !list.next().isEmpty() && list.jobs().size() < PAGE_SIZE;
        String none = first && filter.equals(JobFilter.ALL)
                ? "No jobs yet. Start one with bin/submit --cluster."
                : "No job matches.";
        return Page.of(
                Area.JOBS,
                "Jobs",
                first && !stoppedEarly,
                tag("h1", "Jobs"),
                form(
                        Area.JOBS.url(),
                        field("Name or id", "name", given.text("name")),
                        field("User", "user", filter.user()),
                        select(
                                "State",
                                "state",
                                given.text("state"),
                                Stream.concat(Stream.of(""), JobFilter.STATES.stream()))),
                list.incomplete()
                        ? notice(
                                "warning",
                                "Finished jobs may be missing: the ",
                                link(Area.STORE.url(), "store"),
                                " does not answer.")
                        : null,
                list.setAside().stream()
                        .map(job -> notice(
                                "failed",
                                job.job(),
                                " was set aside: ",
                                job.cause(),
                                ". ",
                                tag("code", "bin/jobs remove ", job.job()),
                                " removes what is left of it.")),
                tag("section", jobs(found, stoppedEarly ? "No job matches in this part of the history." : none))
                        .with("id", "jobs"),
                tag(
                        "p.pager",
                        first ? null : link(newest, "← Newest"),
                        list.next().isEmpty()
                                ? null
                                : link(
                                                newest.with("before", list.next()),
                                                stoppedEarly ? "Search earlier jobs →" : "Earlier →")
                                        .with("rel", "next")));
    }

    /** The job whose id was typed as a name. */
    private static Optional<JobStatus> withId(JobClient client, JobFilter filter) {
        try {
            return Optional.of(filter.name())
                    .filter(name -> name.matches("j\\d{1,9}-\\d{1,9}"))
                    .map(client::status)
                    .filter(job -> filter.matches(job.user(), job.state(), job.job()));
        } catch (RondoException e) {
            if (e.kind() != ErrorKind.USER) {
                throw e;
            }
            return Optional.empty();
        }
    }

    static Html jobs(List<JobStatus> jobs, String ifEmpty) {
        long now = Clock.SYSTEM.millis();
        return table(
                List.of("Job", "State", "User", "Queue", "Submitted", "#Time", "Tasks"),
                jobs.stream()
                        .map(job -> row(
                                row(
                                        link(
                                                Routes.job(job.job()),
                                                tag("b", Excerpt.shortened(job.name(), 120)),
                                                " ",
                                                tag("span.id", job.job())),
                                        job.waiting() == null
                                                ? null
                                                : tag(
                                                        "small",
                                                        "waits for ",
                                                        job.waiting().text())),
                                badge(job.state()),
                                link(Area.JOBS.url().with("user", job.user()), job.user()),
                                job.queue(),
                                time(job.submitted()),
                                duration(job.millis(now)),
                                progress(job))),
                ifEmpty);
    }

    static Html progress(JobStatus job) {
        int all = job.maps().tasks() + job.reduces().tasks();
        int done = job.maps().done() + job.reduces().done();
        return meter(
                job.state().name().toLowerCase(Locale.ROOT),
                Math.max(done, worked(job.maps()) + worked(job.reduces())) / Math.max(1, all),
                count(done) + " / " + count(all));
    }

    /** In tasks, with the parts that running ones have done. */
    private static double worked(StageProgress stage) {
        return stage.fraction() * stage.tasks();
    }
}
