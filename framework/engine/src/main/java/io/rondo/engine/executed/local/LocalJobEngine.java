package io.rondo.engine.executed.local;

import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.operator.Emitters;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.engine.planned.io.RecordLimits;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.targets.Targets;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.NoOutput;
import io.rondo.plan.format.RecordLimit;
import io.rondo.plan.spi.LocalEngine;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Plans a job as for a cluster, and runs its tasks one after the other. */
public final class LocalJobEngine implements LocalEngine {
    @Override
    public Program newProgram(Class<? extends Program> type) {
        return Plans.program(type);
    }

    @Override
    @SuppressWarnings("unchecked") // the values are those of the dataset
    public <V> Program collecting(Function1<Plan, Dataset<?, V>> query, List<V> values) {
        return (plan, args) -> {
            Dataset<?, V> dataset = query.apply(plan);
            Emitter<Object, Object> keep =
                    Emitters.copying(Plans.lazyTypes(dataset), (key, value) -> values.add((V) value));
            dataset.write(new NoOutput<>(keep::emit));
        };
    }

    @Override
    public Outcome run(Job job) throws Exception {
        return withRun(job, UnaryOperator.identity(), new LocalStorage(), LocalRun::run);
    }

    /**
     * Plans a job, and gives its run to a function.
     *
     * @param change makes the request that is planned of the job's own
     * @param files the storage of local files
     */
    static <R> R withRun(Job job, UnaryOperator<JobRequest> change, Storage files, Function1<LocalRun, R> use)
            throws Exception {
        Function<String, Storage> storages = uri -> storage(uri, files);
        try (URLClassLoader loader =
                new URLClassLoader(new URL[0], Thread.currentThread().getContextClassLoader())) {
            JobRequest request = change.apply(JobRequest.of(
                    new LoadedProgram(job.program().get(), loader),
                    job.arguments(),
                    job.files(),
                    job.settings(),
                    Settings.of(Map.of()),
                    job.overwrite() ? SaveMode.OVERWRITE : SaveMode.ERROR_IF_EXISTS));
            JobSubmitter submitter = new JobSubmitter(
                    storages,
                    new PathResolution(true),
                    KeySampler::withRanges,
                    job.checksOutputs() ? Targets.Scope.OUTPUTS : Targets.Scope.NONE);
            RecordLimit.Use limit = RecordLimits.use(request.settings());
            try (limit;
                    HeldResources held = new HeldResources();
                    LocalRun run =
                            new LocalRun(job, held.collect(() -> submitter.prepare(request, output -> {})), storages)) {
                return use.apply(run);
            }
        }
    }

    private static Storage storage(String uri, Storage files) {
        if (uri.startsWith("file:")) {
            return files;
        }
        throw RondoException.user(
                "unknown-scheme",
                "LocalJobRunner reads and writes local files only, not " + uri + ". Run this job with a MiniCluster.");
    }
}
