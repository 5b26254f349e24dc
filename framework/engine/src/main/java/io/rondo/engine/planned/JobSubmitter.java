package io.rondo.engine.planned;

import io.rondo.base.config.SettingKey;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.engine.planned.job.DefinedJob;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.job.RangeSampler;
import io.rondo.engine.planned.job.StatefulSteps;
import io.rondo.engine.planned.job.Workload;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.targets.News;
import io.rondo.engine.planned.targets.NothingNew;
import io.rondo.engine.planned.targets.SubmissionListener;
import io.rondo.engine.planned.targets.Targets;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.plan.compress.Compressions;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Takes a program from its request to a job that an engine can submit. Every engine goes this way. */
public final class JobSubmitter {
    private final Function<String, Storage> storages;
    private final PathResolution paths;
    private final Targets.Scope scope;
    private final JobPlanner planner;

    /** @param storages finds the storage of a URI */
    public JobSubmitter(Function<String, Storage> storages, PathResolution paths, RangeSampler sampler) {
        this(storages, paths, sampler, Targets.Scope.ALL);
    }

    public JobSubmitter(
            Function<String, Storage> storages, PathResolution paths, RangeSampler sampler, Targets.Scope scope) {
        this.storages = storages;
        this.paths = paths;
        this.scope = scope;
        this.planner = new JobPlanner(storages, paths, sampler);
    }

    /**
     * Defines a job, asks its targets, plans it, and hands it to the engine, which submits it. Throws {@link NothingNew} if it
     * need not run, or USER errors that say what to correct.
     *
     * @param writable throws if the user may not write an output
     */
    public PlannedJob prepare(JobRequest request, Consumer<PlannedOutput> writable, SubmissionListener engine) {
        try (Warnings.Watch warnings = Warnings.watch(request.settings())) {
            checkCompression(request.settings());
            DefinedJob defined = DefinedJob.of(request, storages);
            HeldResources.defined(defined.plan());
            Workload work = new Targets(defined, storages, paths, scope).ask(writable, engine, warnings);
            PlannedJob job = planner.plan(defined, work);
            warnings.check(List.of());
            engine.planned(job);
            return job;
        }
    }

    /** Prepares a job as above, for an engine that recovers no run. */
    public PlannedJob prepare(JobRequest request, Consumer<PlannedOutput> writable) {
        return prepare(request, writable, SubmissionListener.NONE);
    }

    /**
     * @param news of each incremental input
     * @param pruned the number of partitions that are left out, by input
     */
    public record Explained(
            StageGraph graph,
            List<InputSplit> splits,
            List<News> news,
            List<StatefulSteps.Statefulness> state,
            Map<Integer, Long> pruned) {}

    /** The stages that {@link #prepare} would make, and what is new. It looks at no output, and recovers no run. */
    public Explained explain(JobRequest request) {
        Warnings.Watch accepting = Warnings.watch(request.settings());
        try (accepting) {
            DefinedJob defined = DefinedJob.of(request, storages);
            Targets.Preview preview = new Targets(defined, storages, paths, scope).preview();
            PlannedJob job = planner.plan(defined, preview.work());
            return new Explained(
                    job.graph(),
                    job.splits(),
                    preview.news(),
                    job.state(),
                    preview.work().inputs().pruned());
        }
    }

    private static void checkCompression(Map<String, String> settings) {
        String key = SettingKey.OUTPUT_COMPRESSION.key();
        try {
            Compressions.named(settings.getOrDefault(key, "none"));
        } catch (IllegalArgumentException e) {
            throw RondoException.user("setting-invalid", "The setting " + key + ": " + e.getMessage());
        }
    }
}
