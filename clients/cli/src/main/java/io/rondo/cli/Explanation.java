package io.rondo.cli;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.command.Printout;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.StateReport;
import io.rondo.engine.planned.physical.NodeDescription;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.targets.News;
import io.rondo.jobmaster.client.protocol.StageNumbers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code bin/submit --explain}: plans a job as for a run and prints its stages and columns. It starts and writes nothing. */
final class Explanation {
    private static final int MAX_FILES = 10;

    private Explanation() {}

    /** A cluster that the settings name is asked for the sizes of the inputs and of its workers. */
    static Printout of(JobRequest request, Settings settings) {
        if (!settings.has(SettingKey.CLUSTER)) {
            return withoutCluster(request);
        }
        try (ClusterEngine cluster = ClusterEngine.connect(settings)) {
            return printout(cluster::storage, cluster.paths(), cluster.onWorkers(request));
        }
    }

    /** For a job in this process or on Spark. */
    static Printout withoutCluster(JobRequest request) {
        Storages storages = Storages.withoutStore();
        return withStorages(uri -> outsideStore(uri, storages), request);
    }

    static Printout withStorages(Function<String, Storage> storages, JobRequest request) {
        return printout(storages, new PathResolution(true), request);
    }

    private static Storage outsideStore(String uri, Storages storages) {
        if (StoreUri.isInStore(uri)) {
            throw RondoException.user(
                    "input-missing", "The input " + uri + " is in a cluster's store. Name the cluster with --cluster.");
        }
        return storages.of(uri);
    }

    private static Printout printout(Function<String, Storage> storages, PathResolution paths, JobRequest request) {
        JobSubmitter submitter = new JobSubmitter(storages, paths, KeySampler::withRanges);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(request.program().loader());
        try {
            JobSubmitter.Explained job = submitter.explain(request);
            StageGraph graph = job.graph();
            StageReport report = new StageReport(new StageNumbers(graph).specs());
            ColumnReport columns = ColumnReport.of(graph);
            SkipReport skips = SkipReport.of(job, storages);
            StateReport state = StateReport.of(job.state());
            String name = graph.plan().name();
            return Printout.done(
                    ControlCharacters.escaped(name) + " has "
                            + Quantities.count(graph.stages().size(), "stage") + ".\n" + report.text() + state.text()
                            + columns.text()
                            + skips.text()
                            + text(job.news()),
                    new JsonObject()
                            .with("name", name)
                            .with("plan", report.json())
                            .with(
                                    "operators",
                                    NodeDescription.allOf(graph).stream()
                                            .map(Explanation::operator)
                                            .toList())
                            .with("stateOfSteps", state.json())
                            .with("columns", columns.json())
                            .with("skipped", skips.json())
                            .with(
                                    "incremental",
                                    job.news().stream().map(Explanation::json).toList()));
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static String text(List<News> all) {
        List<String> lines = new ArrayList<>();
        for (News news : all) {
            lines.add(news.input() + " has " + news.summary() + ", according to the position " + news.position() + ".");
            news.files().stream().limit(MAX_FILES).forEach(uri -> lines.add("  " + LocalStorage.readable(uri)));
            if (news.files().size() > MAX_FILES) {
                lines.add("  and " + Quantities.count(news.files().size() - MAX_FILES) + " more");
            }
            if (news.reserved()) {
                lines.add("Another run has reserved that position. If it commits, less will be new.");
            }
        }
        if (!all.isEmpty() && all.stream().noneMatch(News::any)) {
            lines.add("Nothing is new, so no job would run.");
        }
        return lines.stream()
                .map(line -> "\n" + ControlCharacters.escaped(line))
                .collect(Collectors.joining());
    }

    private static JsonObject operator(NodeDescription node) {
        return new JsonObject()
                .with("stage", node.stage())
                .with("id", node.id())
                .with("operator", node.operator())
                .with("columns", node.columns())
                .with("consumers", node.consumers())
                .with("reason", node.reason());
    }

    private static JsonObject json(News news) {
        return new JsonObject()
                .with("input", news.input())
                .with("position", news.position())
                .with("reserved", news.reserved())
                .with("nothingNew", !news.any())
                .with("summary", news.summary())
                .with("files", news.files());
    }
}
