package io.rondo.web.pages;

import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.web.html.Page;
import io.rondo.web.html.Url;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The addresses of pages, and the pages at addresses. */
public final class Routes {
    private Routes() {}

    /** Asks the cluster and makes the page; empty if the path has none. Blocks, and throws the cluster's refusals. */
    public static Optional<Page> page(List<String> path, Parameters parameters, ClusterClients cluster) {
        JobClient jobs = cluster.jobs();
        // Every second name is an id.
        String pattern = IntStream.range(0, path.size())
                .mapToObj(i -> i % 2 == 0 ? path.get(i) : "*")
                .collect(Collectors.joining("/"));
        return Optional.ofNullable(
                switch (pattern) {
                    case "", "jobs" -> JobListPage.of(jobs, parameters);
                    case "jobs/*" -> new JobPage(jobs.profile(path.get(1))).page(jobs);
                    case "jobs/*/attempts" -> AttemptListPage.of(jobs, path.get(1), parameters);
                    case "jobs/*/attempts/*" ->
                        AttemptPage.of(jobs, path.get(1), path.get(3), parameters)
                                .orElse(null);
                    case "queues" -> QueuesPage.of(jobs);
                    case "workers" -> WorkersPage.of(jobs.allWorkers(), jobs.cluster());
                    case "store" ->
                        new StorePage((NamespaceReply.Ring)
                                        cluster.namespace().call(new NamespaceRequest.DescribeRing()))
                                .page();
                    default -> null;
                });
    }

    static Url job(String job) {
        return Url.of("jobs", job);
    }

    static Url attempts(String job) {
        return Url.of("jobs", job, "attempts");
    }

    static Url attempt(AttemptId id) {
        return attempt(id.job(), id.name());
    }

    static Url attempt(String job, String name) {
        return Url.of("jobs", job, "attempts", name);
    }

    /** The address of a path in the store. */
    public static Url file(String path) {
        return Url.of(("files/" + path).split("/"));
    }
}
