package io.rondo.engine.planned.targets;

import io.rondo.api.IllegalPlan;
import io.rondo.api.SaveMode;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.IdClaims;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.JobListing;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.runs.Evidence;
import io.rondo.engine.planned.runs.LoadDecision;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.RejectLines;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Asks a job's targets for its run id, and has the job leave it with them. Tables answer from their ledgers, and a directory
 * from its {@link IdList}. For one thread.
 */
public final class RunIds {
    /** How the names of the outputs that are such lists begin. Those that a program gives have no space. */
    public static final String OUTPUT = "ids ";

    private static final int MAX_CHARACTERS = 250;

    private final JobPlan plan;
    private final Function<String, Storage> storages;
    private final PathResolution paths;

    /** A position says what an incremental job reads, so its files are no sign of another load. */
    private final boolean comparesFiles;

    /** The URIs of the outputs that remember the id. Rejects do not, since they may go elsewhere in each try. */
    private final List<String> directories;

    /** As the last look has found them. */
    private List<IdList> lists = List.of();

    /** Those by which the job's tables learn what to note, and which commits the last look has found. */
    private final Map<String, String> settings = new TreeMap<>();

    RunIds(JobPlan plan, Function<String, Storage> storages, PathResolution paths, boolean incremental) {
        this.plan = plan;
        this.storages = storages;
        this.paths = paths;
        this.comparesFiles = !incremental
                && plan.inputs().stream().anyMatch(input -> input.files().isPresent());
        String id = plan.runId();
        if (id.length() > MAX_CHARACTERS) {
            throw RondoException.user(
                    "bad-setting",
                    "A run id has at most " + MAX_CHARACTERS + " characters, not " + id.length()
                            + ". Check the value that the scheduler gives to --run-id.");
        }
        this.directories = id.isEmpty()
                ? List.of()
                : plan.fileOutputs()
                        .filter(files -> !(files.format() instanceof RejectLines))
                        .map(files -> paths.outputUri(files.path()))
                        .toList();
    }

    /** The URIs of the lists. */
    List<String> uris() {
        return directories.stream().map(IdList::of).toList();
    }

    /** Adds what the targets show of the id. */
    Evidence ask(Evidence known, Map<String, String> given) {
        if (plan.runId().isEmpty()) {
            return known;
        }
        List<Evidence.Target> targets = look();
        if (targets.isEmpty()) {
            throw new IllegalPlan(
                    "Only directories, databases and Iceberg tables remember a run id, and the job writes to none."
                            + " Leave the id out, or write a directory too.");
        }
        boolean compares = comparesFiles
                && targets.stream().anyMatch(target -> !target.commits().isEmpty());
        Evidence.Reuse reuse = Evidence.Reuse.valueOf(Settings.ofJob(SettingKey.REUSED_ID, given)
                .text(SettingKey.REUSED_ID)
                .toUpperCase(Locale.ROOT));
        Evidence found = known.withTargets(targets, compares ? presentInput(reuse) : "", reuse);
        return LoadDecision.of(found).action() == LoadDecision.Action.REFUSE
                ? found.withTargets(
                        look(), comparesFiles ? presentInput(reuse) : "", reuse) // another try may just have committed
                : found;
    }

    private List<Evidence.Target> look() {
        List<Evidence.Target> targets = new ArrayList<>();
        lists = directories.stream()
                .map(directory -> IdList.read(storages.apply(directory), directory))
                .toList();
        lists.forEach(list -> targets.add(list.find(plan.runId())));
        SinkCalls.ask(storages, () -> {
            for (Participant sinks : Participant.of(plan, "")) {
                IdClaims.Found found = sinks.findRunId();
                targets.addAll(found.targets());
                if (found.latest() > 0) {
                    settings.put(JobPlan.LOAD_AFTER + sinks.outputs().get(0), Long.toString(found.latest()));
                }
            }
        });
        return targets;
    }

    /**
     * Empty if the files are gone, as when a script puts them away after their load. Files that cannot be listed may be another
     * load, so that error is thrown, except under {@code WARN}, which skips another load too.
     */
    private String presentInput(Evidence.Reuse reuse) {
        try {
            List<Found> files = outsideOutputs(plan.inputs().stream()
                    .flatMap(input -> new JobListing(storages, paths::uri).of(input.paths(), false).files().stream()));
            return files.isEmpty() ? "" : InputDigest.of(files);
        } catch (RondoException e) {
            if (reuse != Evidence.Reuse.WARN && !e.code().equals("input-missing")) {
                throw e;
            }
            return "";
        }
    }

    /** The job's own commit changes the files in its outputs. */
    private List<Found> outsideOutputs(Stream<Found> files) {
        Predicate<String> inOutputs = OutputLocations.within(plan.outputPaths().stream()
                .map(path -> PlannedOutput.directory("", paths.outputUri(path), SaveMode.OVERWRITE))
                .toList());
        Set<String> seen = new HashSet<>();
        return files.filter(found -> seen.add(found.file().uri())
                        && !inOutputs.test(found.file().uri()))
                .toList();
    }

    /**
     * Appends the lists to the job's outputs, and what is written to them to its positions. Returns settings for the job.
     *
     * @param files those that the job reads, by their input
     */
    Map<String, String> addTo(
            List<PlannedOutput> outputs, List<PositionPiece> pieces, Map<Integer, List<Found>> files) {
        if (plan.runId().isEmpty()) {
            return Map.of();
        }
        String input = !comparesFiles
                ? ""
                : InputDigest.of(outsideOutputs(files.values().stream().flatMap(List::stream)));
        boolean alone = directories.size() == 1 && outputs.stream().noneMatch(PlannedOutput::isSink);
        for (IdList list : lists) {
            boolean adds = outputs.stream()
                    .anyMatch(output -> output.adds() && output.place().equals(list.directory()));
            pieces.addAll(
                    PositionPiece.of(outputs.size(), list.ids().id(), list.with(plan.runId(), input, adds, alone)));
            outputs.add(
                    PlannedOutput.directory(OUTPUT + outputs.size(), IdList.of(list.directory()), SaveMode.OVERWRITE));
        }
        settings.put(JobPlan.LOAD_INPUT, input);
        return settings;
    }
}
