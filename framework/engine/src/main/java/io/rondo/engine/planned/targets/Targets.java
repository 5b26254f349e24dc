package io.rondo.engine.planned.targets;

import io.rondo.api.IllegalPlan;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.DefinedJob;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.job.PositionUpdate;
import io.rondo.engine.planned.job.Workload;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.JobListing;
import io.rondo.engine.planned.listing.PartitionPruning;
import io.rondo.engine.planned.listing.ReplacedInput;
import io.rondo.engine.planned.position.Move;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.runs.Evidence;
import io.rondo.engine.planned.runs.LoadDecision;
import io.rondo.engine.planned.targets.Increments.Purpose;
import io.rondo.engine.recorded.ListSource;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.RejectLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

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
    private final Map<Integer, String> positions;
    private final Increments increments;
    private final FileDigests digests;
    private final Memories memories;
    private final KnownFiles files;

    /** Of the inputs that are listed whole, by their numbers. */
    private final Map<Integer, PartitionPruning> prunings = new TreeMap<>();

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
        this.positions = scope == Scope.ALL ? IncrementalInputs.of(plan, option) : Map.of();
        Map<Integer, BitSet> remembered = scope == Scope.ALL ? remembered() : Map.of();
        // A second pass over the input is not worth a memory that only refuses.
        boolean onlyHeads = plan.runId().isEmpty()
                && !remembered.isEmpty()
                && remembered.keySet().stream().allMatch(output -> KnownFiles.isVague(job, output));
        this.digests = new FileDigests(settings, onlyHeads);
        this.memories = new Memories(plan, remembered.keySet(), storages, paths);
        this.files = new KnownFiles(job, remembered, memories, digests);
        this.increments = new Increments(job, positions, storages, paths, listing, memories, files);
        if (job.request().program().program() instanceof PositionUpdate update) {
            update.moves().forEach(increments::add);
        }
    }

    /**
     * The inputs that each output is to remember: of an incremental job those with a position, and else those of files. A job that
     * appends only from other sources has nothing but an id by which to know a retry.
     */
    private Map<Integer, BitSet> remembered() {
        BitSet inputs = new BitSet();
        for (int input = 0; input < plan.inputs().size(); input++) {
            inputs.set(
                    input,
                    positions.isEmpty() ? plan.inputs().get(input).files().isPresent() : positions.containsKey(input));
        }
        // Only a copy is the same reader whether it makes a target or appends to it.
        Map<Integer, BitSet> added = new Routes(plan, Set.of(), job.request().mode())
                .added(positions.isEmpty() && settings.containsKey(JobPlan.LOAD_PARAMETERS));
        added.values().forEach(ofOutput -> ofOutput.and(inputs));
        added.entrySet()
                .removeIf(output -> output.getValue().isEmpty() || !Memories.isPossible(plan, output.getKey(), paths));
        return added;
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
        RunIds ids = new RunIds(plan, storages, paths, incremental, memories, digests);
        OutputChecks checks = new OutputChecks(job, storages, paths, scope != Scope.NONE);

        // First, since finishing a dead run may commit its id, move a position and publish outputs.
        boolean recovered = recover(checks.locate(increments.uris()), memories.uris(), listener);
        // Before the inputs are looked at: those of a load that is done may be gone.
        Evidence evidence = requireUncommitted(ids, Evidence.of(plan.runId(), incremental), warnings);
        // Before any listing, so that a commit after the listing cannot pass for one that the job has read.
        List<ReplacedInput> replaced = checks.replacedInputs();
        Map<String, String> listedOutputs = checks.listedOutputs();
        requireNews(evidence, listener, warnings);
        // Before the outputs are checked, since a retry finds them taken.
        Optional<Workload.Inputs> listed =
                !incremental && files.areRemembered() ? Optional.of(listInputs(true)) : Optional.empty();
        listed.ifPresent(whole -> requireUnknown(evidence, outsideOutputs(whole, ids), listener, warnings));

        List<PlannedOutput> outputs = checks.outputs(writable, recovered, listener);
        increments.outputs().forEach(writable.andThen(outputs::add));
        if (outputs.isEmpty()) {
            throw new IllegalPlan("The program has checks, but nothing to commit if they hold. Write a dataset too.");
        }
        // A retry is known by all files of its inputs, whatever it needs of them. And an output must not replace any.
        Workload.Inputs inputs = listed.orElseGet(
                () -> listInputs(files.areRemembered() || !plan.runId().isEmpty()));
        if (OutputLocations.liesInPruned(outputs, inputs.files())) {
            inputs = listInputs(true);
        }

        checks.requireApartFromInputs(outputs, inputs.files());

        if (files.areRemembered()) {
            files.leave(
                    outsideOutputs(inputs, ids), !incremental && plan.runId().isEmpty());
        }
        List<PositionPiece> pieces = new ArrayList<>(increments.next());
        List<Memo.ForTable> memos = memories.addTo(outputs, pieces, ids.leave(inputs.files()));
        Map<String, String> forSinks = new TreeMap<>(ids.settings());
        forSinks.putAll(listedOutputs);
        if (scope != Scope.NONE) {
            forSinks.putAll(new ReplacedRows(job, increments.resumed(), outputs, storages)
                    .check(inputs.files(), checks::liesIn));
        }
        if (replacesRows()) {
            // A source may take its snapshot before the job runs, so the reservation would be too late a beginning.
            forSinks.put(JobPlan.BEGAN, job.began().toString());
        }
        return new Workload(withoutPruned(inputs), outputs, pieces, memos, replaced, forSinks);
    }

    /** Lets the engine recover the dead runs that are in the job's way. Returns whether it has finished one. */
    private boolean recover(List<String> directories, List<String> idLists, SubmissionListener listener) {
        if (!increments.uris().isEmpty()) {
            listener.incremental(increments.uris());
        }
        List<String> all = new ArrayList<>(directories);
        all.addAll(idLists);

        return listener.defined(plan, List.copyOf(all));
    }

    /** Throws unless the job's id lets it run, and returns what is known then. */
    private Evidence requireUncommitted(RunIds ids, Evidence known, Warnings.Watch warnings) {
        Evidence evidence = scope == Scope.ALL ? ids.ask(known, settings, this::newFiles) : known;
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

    private String newFiles() {
        return positions.isEmpty()
                ? ""
                : new Increments(job, positions, storages, paths, new JobListing(storages, paths::uri), memories, files)
                        .newFiles();
    }

    /** The job's own commit changes the files in its outputs. */
    private static Map<Integer, List<Found>> outsideOutputs(Workload.Inputs inputs, RunIds ids) {
        Map<Integer, List<Found>> outside = new TreeMap<>(inputs.files());
        outside.replaceAll((input, listed) -> ids.outsideOutputs(listed.stream()));
        return outside;
    }

    /** Throws unless the files of a job without a position let it run. */
    private void requireUnknown(
            Evidence known, Map<Integer, List<Found>> listed, SubmissionListener listener, Warnings.Watch warnings) {
        LoadDecision decision =
                LoadDecision.of(known.withFiles(files.ask(listed, readsOnlyFiles(), this::hasOtherOutputs)));
        if (decision.isDoneOrThrow()) {
            warnings.check(List.of());
            listener.nothingNew();
            throw NothingNew.committed(plan.name(), decision.reason());
        }
    }

    /** Nothing shows that another source is untouched. */
    private boolean readsOnlyFiles() {
        return plan.inputs().stream()
                .allMatch(input -> input.files().isPresent() || input.origin() instanceof ListSource);
    }

    /** An output that was removed is wanted anew, even if it remembers nothing. */
    private boolean hasOtherOutputs() {
        return plan.fileOutputs()
                .filter(output -> !(output.format() instanceof RejectLines))
                .allMatch(output -> exists(paths.outputUri(output.path())));
    }

    private boolean exists(String uri) {
        try {
            return BucketLayout.isTaken(storages.apply(uri), uri);
        } catch (IOException e) {
            return false;
        }
    }

    /** Reads the positions, and throws unless they let the job run. */
    private void requireNews(Evidence known, SubmissionListener listener, Warnings.Watch warnings) {
        increments.find(Purpose.RUN);
        LoadDecision decision =
                LoadDecision.of(known.withPosition(increments.evidence()).withFiles(files.found()));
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

    /**
     * Adds the files of the inputs that are read whole to what is new in the others.
     *
     * @param needsAll whether to list the files of pruned partitions too, and not only their directories
     */
    private Workload.Inputs listInputs(boolean needsAll) {
        Workload.Inputs news = increments.inputs();
        Map<Integer, List<Found>> all = new TreeMap<>(news.files());
        for (int number = 0; number < plan.inputs().size(); number++) {
            InputPlan<?, ?> input = plan.inputs().get(number);
            if (input.source().isEmpty() && !all.containsKey(number)) {
                prunings.put(number, PartitionPruning.of(plan, number, settings));
                all.put(
                        number,
                        listing.of(input.paths(), false, needsAll ? PartitionPruning.NONE : prunings.get(number))
                                .files());
            }
        }
        return new Workload.Inputs(all, news.newSplits());
    }

    private Workload.Inputs withoutPruned(Workload.Inputs listed) {
        Map<Integer, List<Found>> read = new TreeMap<>(listed.files());
        Map<Integer, Long> directories = new TreeMap<>();
        prunings.forEach((number, pruning) -> {
            List<Found> all = read.get(number);
            Set<Found> pruned = pruning.among(
                    all.stream().filter(found -> !found.file().directory()).toList());
            Map<Boolean, List<Found>> byFate = all.stream()
                    .collect(Collectors.partitioningBy(found -> found.file().directory() || pruned.contains(found)));
            read.put(number, byFate.get(false));
            if (!byFate.get(true).isEmpty()) {
                directories.put(
                        number,
                        byFate.get(true).stream()
                                .map(Targets::directoryOf)
                                .distinct()
                                .count());
                if (byFate.get(false).isEmpty()) {
                    Warnings.notice(
                            "No partition of "
                                    + Passwords.hiddenIn(String.join(
                                            ", ", plan.inputs().get(number).paths())) + " passes the job's filters.");
                }
            }
        });
        return new Workload.Inputs(read, listed.newSplits(), directories);
    }

    private static String directoryOf(Found found) {
        String uri = found.file().uri();
        return found.file().directory() ? uri : uri.substring(0, uri.lastIndexOf('/'));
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
        return new Preview(Workload.withoutOutputs(withoutPruned(listInputs(false))), increments.news());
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
