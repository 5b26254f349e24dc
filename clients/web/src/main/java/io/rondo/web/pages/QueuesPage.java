package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.fact;
import static io.rondo.web.html.Widgets.facts;
import static io.rondo.web.html.Widgets.link;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.section;
import static io.rondo.web.html.Widgets.table;

import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueProtocol.QueueInfo;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.web.html.Area;
import io.rondo.web.html.Page;
import java.util.List;

/** Who has the slots, and what the unfinished jobs wait for. */
final class QueuesPage {
    private QueuesPage() {}

    static Page of(JobClient client) {
        QueueProtocol.QueueList list = client.queues();
        List<QueueInfo> queues = list.queues();
        JobList running = client.search(JobListPage.PAGE_SIZE, "", JobFilter.of("", "running", ""));
        return Page.of(
                Area.QUEUES,
                "Queues",
                true,
                tag("h1", "Queues"),
                facts(
                        fact(
                                "Slots in use",
                                WorkersPage.slots(
                                        queues.stream()
                                                .mapToInt(QueueInfo::running)
                                                .sum(),
                                        list.slots())),
                        fact(
                                "Unfinished jobs",
                                count(queues.stream().mapToLong(QueueInfo::jobs).sum())),
                        fact(
                                "Waiting tasks",
                                count(queues.stream()
                                        .mapToLong(QueueInfo::waiting)
                                        .sum()))),
                tag(
                                "section",
                                table(
                                        List.of(
                                                "Queue",
                                                "Slots",
                                                "#Jobs",
                                                "#Waiting tasks",
                                                "#Share",
                                                "#Limit",
                                                "#Priority",
                                                "Submitters"),
                                        queues.stream().map(queue -> cells(queue, list.slots())),
                                        "No queue has a rule or a job. Each person gets a queue with an equal share."))
                        .with("id", "queues"),
                section(
                        "jobs",
                        row(
                                "Unfinished jobs",
                                running.next().isEmpty()
                                        ? null
                                        : link(Area.JOBS.url().with("state", "running"), "All →")),
                        JobListPage.jobs(running.jobs(), "No job runs or waits.")));
    }

    private static List<Object> cells(QueueInfo queue, int slots) {
        QueueRule rule = queue.rule();
        return row(
                tag("b", queue.name()),
                WorkersPage.slots(queue.running(), slots),
                count(queue.jobs()),
                count(queue.waiting()),
                rule.share(),
                rule.limit() == QueueRule.NO_LIMIT ? "none" : count(rule.limit()),
                rule.priority(),
                String.join(", ", rule.submitterList()));
    }
}
