package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.web.html.Html.tag;

import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.web.html.Html;
import io.rondo.web.html.Widgets;
import java.util.List;

/** The jobs that were unfinished when a job was submitted, and so may have had the slots that it waited for. */
final class JobsAhead {
    private JobsAhead() {}

    static Html section(JobClient client, JobStatus job) {
        List<JobStatus> earlier =
                client.search(JobListPage.PAGE_SIZE, job.job(), JobFilter.ALL).jobs();
        List<JobStatus> ahead = unfinishedAt(job.submitted(), earlier);
        return ahead.isEmpty()
                ? null
                : Widgets.section(
                        "ahead",
                        "Jobs ahead of it",
                        tag(
                                "p",
                                "Of the ",
                                count(earlier.size(), "job"),
                                " before it, these were unfinished when it was submitted."),
                        JobListPage.jobs(ahead, ""));
    }

    static List<JobStatus> unfinishedAt(long time, List<JobStatus> jobs) {
        return jobs.stream()
                .filter(job -> !job.state().isFinal() || job.finished() > time)
                .toList();
    }
}
