package io.rondo.engine.planned.targets;

import io.rondo.api.IllegalPlan;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.DefinedJob;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.job.PositionUpdate;
import io.rondo.engine.planned.job.Workload;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.JobListing;
import io.rondo.engine.planned.listing.ReplacedInput;
import io.rondo.engine.planned.position.Move;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.runs.Evidence;
import io.rondo.engine.planned.runs.LoadDecision;
import io.rondo.engine.planned.targets.Increments.Purpose;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Asks the targets of one job whether it has to run, and what it then reads and writes. For one question, on one thread. */
public final class Targets {
    /** Which targets a job has. */
    public enum Scope {
        ALL,
        /** It writes its outputs, but reads all of its input, and asks neither a position nor for its run id. */
        OUTPUTS,
        /** Likewise, but its results stay in memory, so an output may exist or be an input. */
        NONE
    }

    private final DefinedJob job;
    private final JobPlan plan;
    private final Map<String, String> settings;
    private final Function<String, Storage> storages;
    private final PathResolution paths;
    private final Scope scope;
    private final JobListing listing;
    private final Set<Integer> incrementalInputs;
    private final Increments increments;

    /** Looks at nothing yet. */
    public Targets(DefinedJob job, Function<String, Storage> storages, PathResolution paths, Scope scope) {
        this.job = job;
        this.plan = job.plan();
        this.settings = job.request().settings();
        this.storages = storages;
        this.paths = paths;
        this.scope = scope;
        this.listing = new JobListing(storages, paths::uri);
        String option = settings.getOrDefault(SettingKey.INCREMENTAL.key(), "");
        Map<Integer, String> positions = scope == Scope.ALL ? IncrementalInputs.of(plan, option) : Map.of();
        this.incrementalInputs = positions.keySet();
        this.increments = new Increments(job, positions, storages, paths, listing);
        if (job.request().program().program() instanceof PositionUpdate update) {
            update.moves().forEach(increments::add);
        }
    }

    /**
     * The work of a job that has to run. Throws {@link NothingNew} if it need not, or USER errors that say what to correct.
     * A load commits exactly once only if the steps keep their order.
     *
     * @param writable throws if the user may not write an output
     * @param warnings may fail a run that has nothing new
     */
    public Workload ask(Consumer<PlannedOutput> writable, SubmissionListener listener, Warnings.Watch warnings) {
        boolean incremental = !increments.uris().isEmpty();
        RunIds ids = new RunIds(plan, storages, paths, incremental);
        OutputChecks checks = new OutputChecks(job, storages, paths, scope != Scope.NONE);

        // First, since finishing a dead run may commit its id, move a position and publish outputs.
        boolean recovered = recover(checks.locate(increments.uris()), ids.uris(), listener);
        // Before the inputs are looked at: those of a load that is done may be gone.
        Evidence evidence = requireUncommitted(ids, Evidence.of(plan.runId(), incremental), warnings);
        // Before any listing, so that a commit after the listing cannot pass for one that the job has read.
        List<ReplacedInput> replaced = checks.replacedInputs();
        Map<String, String> listed = checks.listedOutputs();
        requireNews(evidence, listener, warnings);

        List<PlannedOutput> outputs = checks.outputs(writable, recovered, listener);
        increments.outputs().forEach(writable.andThen(outputs::add));
        if (outputs.isEmpty()) {
            throw new IllegalPlan("The program has checks, but nothing to commit if they hold. Write a dataset too.");
        }
        Workload.Inputs inputs = listInputs();
        checks.requireApartFromInputs(outputs, inputs.files());

        List<PositionPiece> positions = new ArrayList<>(increments.next());
        Map<String, String> forSinks = new TreeMap<>(ids.addTo(outputs, positions, inputs.files()));
        forSinks.putAll(listed);
        if (scope != Scope.NONE) {
            forSinks.putAll(new ReplacedRows(job, incrementalInputs, outputs, storages)
                    .check(inputs.files(), uri -> !checks.inputsWithin(uri).isEmpty()));
        }
        if (replacesRows()) {
            // A source may take its snapshot before the job runs, so the reservation would be too late a beginning.
            forSinks.put(JobPlan.BEGAN, job.began().toString());
        }
        return new Workload(inputs, outputs, positions, replaced, forSinks);
    }

    /** Lets the engine recover the dead runs that are in the job's way. Returns whether it has finished one. */
    private boolean recover(List<String> directories, List<String> idLists, SubmissionListener listener) {
        if (!increments.uris().isEmpty()) {
            listener.incremental(increments.uris());
        }
        List<String> all = new ArrayList<>(directories);
        all.addAll(idLists);
        if (settings.containsKey(JobPlan.UNUSED_POSITION)) {
            all.add(paths.outputUri(settings.get(JobPlan.UNUSED_POSITION)));
        }
        return listener.defined(plan, List.copyOf(all));
    }

    /** Throws unless the job's id lets it run, and returns what is known then. */
    private Evidence requireUncommitted(RunIds ids, Evidence known, Warnings.Watch warnings) {
        Evidence evidence = scope == Scope.ALL ? ids.ask(known, settings) : known;
        LoadDecision decision = LoadDecision.of(evidence);
        if (decision.isDoneOrThrow()) {
            if (decision.doubtful()) {
                Warnings.give(decision.reason());
                warnings.check(List.of());
            }
            throw NothingNew.committed(
                    plan.name(), decision.doubtful() ? "The job does not run again." : decision.reason());
        } else if (!decision.reason().isEmpty()) {
            Warnings.notice(decision.reason());
        }
        if (settings.containsKey(JobPlan.TAKEN)) {
            throw RondoException.user("output-exists", settings.get(JobPlan.TAKEN));
        }
        return evidence;
    }

    /** Reads the positions, and throws unless they let the job run. */
    private void requireNews(Evidence known, SubmissionListener listener, Warnings.Watch warnings) {
        increments.find(Purpose.RUN);
        LoadDecision decision = LoadDecision.of(known.withPosition(increments.evidence()));
        if (decision.isDoneOrThrow()) {
            warnings.check(List.of());
            listener.nothingNew();
            throw new NothingNew(plan.name(), decision.reason(), increments.overdueMoves());
        }
        if (settings.containsKey(JobPlan.ONLY_RECOVERS)) {
            listener.nothingNew();
            throw new NothingNew(plan.name(), "Nothing was new when the run began, so no job has run.", List.of());
        }
    }

    /** Adds the files of the inputs that are read whole to what is new in the others. */
    private Workload.Inputs listInputs() {
        Workload.Inputs news = increments.inputs();
        Map<Integer, List<Found>> files = new TreeMap<>(news.files());
        for (int number = 0; number < plan.inputs().size(); number++) {
            InputPlan<?, ?> input = plan.inputs().get(number);
            if (input.source().isEmpty() && !files.containsKey(number)) {
                files.put(
                        number,
                        listing.of(input.files().orElseThrow().paths(), false).files());
            }
        }
        return new Workload.Inputs(files, news.newSplits());
    }

    private boolean replacesRows() {
        return plan.outputs().stream()
                .flatMap(output -> TrackedSink.of(output.destination()).stream())
                .anyMatch(table -> table.effect() == TrackedSink.Effect.REPLACES);
    }

    /** @param news of each incremental input */
    public record Preview(Workload work, List<News> news) {}

    /** What the job would read. It looks at no output, and recovers no run. */
    public Preview preview() {
        increments.find(Purpose.EXPLAIN);
        return new Preview(Workload.withoutOutputs(listInputs()), increments.news());
    }

    /** The moves after which nothing is new to the job. It changes nothing, and recovers no run. */
    public List<Move> allRead() {
        if (increments.uris().isEmpty()) {
            throw new IllegalPlan("--mark-read needs a job with an incremental input, as --incremental PATH makes.");
        }
        increments.find(Purpose.MARK_READ);
        return increments.moves();
    }
}
