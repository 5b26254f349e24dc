package io.rondo.engine.planned.targets;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.SaveMode;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.FileContents;
import io.rondo.engine.planned.io.IdClaims;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.listing.GlobPattern;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.JobListing;
import io.rondo.engine.planned.runs.Evidence;
import io.rondo.engine.planned.runs.InputDigest;
import io.rondo.engine.planned.runs.LoadDecision;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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

    private final Memories memories;
    private final FileDigests digests;

    /** Those by which the job's tables learn what to note, and which commits the last look has found. */
    private final Map<String, String> settings = new TreeMap<>();

    RunIds(
            JobPlan plan,
            Function<String, Storage> storages,
            PathResolution paths,
            boolean incremental,
            Memories memories,
            FileDigests digests) {
        this.memories = memories;
        this.digests = digests;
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
    }

    /**
     * Adds what the targets show of the id.
     *
     * @param newFiles gives the {@link Evidence#input} of an incremental job
     */
    Evidence ask(Evidence known, Map<String, String> given, Supplier<String> newFiles) {
        if (plan.runId().isEmpty()) {
            return known;
        }
        List<Evidence.Target> targets = look();
        if (targets.isEmpty()) {
            throw new IllegalPlan(
                    "Only directories, databases and Iceberg tables remember a run id, and the job writes to none."
                            + " Leave the id out, or write a directory too.");
        }
        Evidence.Reuse reuse = Evidence.Reuse.valueOf(Settings.ofJob(SettingKey.REUSED_ID, given)
                .text(SettingKey.REUSED_ID)
                .toUpperCase(Locale.ROOT));
        Evidence found = known.withTargets(targets, presentInput(targets, reuse, newFiles), reuse);
        if (LoadDecision.of(found).action() != LoadDecision.Action.REFUSE) {
            return found;
        }
        targets = look(); // another try may just have committed
        return known.withTargets(targets, presentInput(targets, reuse, newFiles), reuse);
    }

    private List<Evidence.Target> look() {
        List<Evidence.Target> targets = new ArrayList<>();
        memories.look().forEach(list -> targets.add(list.find(plan.runId())));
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
     * Files that cannot be listed may be another load, so that error is thrown, except under {@code WARN}, which skips another load
     * too.
     */
    private String presentInput(List<Evidence.Target> targets, Evidence.Reuse reuse, Supplier<String> newFiles) {
        List<String> committed = targets.stream()
                .flatMap(target -> target.commits().stream())
                .map(Evidence.Commit::input)
                .toList();
        if (committed.isEmpty() || !comparesFiles) {
            return committed.isEmpty() ? "" : newFiles.get();
        }
        try {
            if (committed.stream().allMatch(InputDigest::isSampled)) {
                return sampled();
            }
            List<String> parts = new ArrayList<>();
            plan.inputs().stream()
                    .flatMap(input -> input.files().stream())
                    .forEach(input -> parts.addAll(present(input)));
            return InputDigest.of(parts);
        } catch (RondoException e) {
            if (reuse != Evidence.Reuse.WARN) {
                throw e;
            }
            return "";
        }
    }

    /** A script may put the files away after their load. Then only the paths are left to compare. */
    private List<String> present(Input<?, ?> input) {
        List<List<Found>> byPath = input.paths().stream()
                .flatMap(path -> GlobPattern.parts(path).stream())
                .map(this::listedOrNone)
                .toList();
        List<Found> files = outsideOutputs(byPath.stream().flatMap(List::stream));
        List<String> parts = partsOf(input, files);
        return files.isEmpty()
                ? List.of(parts.get(0), InputDigest.ANY, InputDigest.ANY)
                : List.of(InputDigest.ANY, parts.get(1), parts.get(2));
    }

    private List<Found> listedOrNone(String path) {
        try {
            return new JobListing(storages, paths::uri).of(List.of(path), false).files();
        } catch (RondoException e) {
            if (!e.code().equals("input-missing")) {
                throw e;
            }
            return List.of();
        }
    }

    /** 0.7.0 has not noted the paths, so any input that is gone agrees with its digest. */
    private String sampled() {
        List<Found> files = outsideOutputs(plan.inputs().stream()
                .flatMap(input -> input.paths().stream())
                .flatMap(path -> listedOrNone(path).stream()));
        return files.isEmpty() ? "" : SampledDigest.of(files);
    }

    /** As {@link InputDigest} has them. Directories and times do not count. */
    private List<String> partsOf(Input<?, ?> input, List<Found> files) {
        List<Optional<FileContents>> contents = digests.of(input, files);
        List<String> names = new ArrayList<>();
        List<String> checksums = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            String name = files.get(i).storage().name(files.get(i).file()) + "/"
                    + files.get(i).file().length();
            names.add(name);
            contents.get(i).ifPresent(read -> checksums.add(name + "/" + read.key() + read.checksum()));
        }
        return List.of(
                part(List.of(Increments.owner(input.paths(), paths::uri))),
                part(names),
                checksums.size() == files.size() ? part(checksums) : InputDigest.ANY);
    }

    private static String part(List<String> texts) {
        return RunLedger.digest(texts.stream().sorted().collect(Collectors.joining("\n")))
                .substring(0, InputDigest.ANY.length());
    }

    /** The job's own commit changes the files in its outputs. */
    List<Found> outsideOutputs(Stream<Found> files) {
        Predicate<String> inOutputs = OutputLocations.within(plan.outputPaths().stream()
                .map(path -> PlannedOutput.directory("", paths.outputUri(path), SaveMode.OVERWRITE))
                .toList());
        Set<String> seen = new HashSet<>();
        return files.filter(found -> seen.add(found.file().uri())
                        && !inOutputs.test(found.file().uri()))
                .toList();
    }

    /**
     * Has the job leave its id with its tables, and returns the digest of its input.
     *
     * @param files those that the job reads, by their input
     */
    String leave(Map<Integer, List<Found>> files) {
        if (plan.runId().isEmpty()) {
            return "";
        }
        List<String> parts = new ArrayList<>();
        for (int number = 0; comparesFiles && number < plan.inputs().size(); number++) {
            List<Found> listed = files.get(number);
            plan.inputs()
                    .get(number)
                    .files()
                    .ifPresent(input -> parts.addAll(partsOf(input, outsideOutputs(listed.stream()))));
        }
        String input = comparesFiles ? InputDigest.of(parts) : "";
        for (int output = 0; output < plan.outputs().size(); output++) {
            if (TrackedSink.of(plan.outputs().get(output).destination()).isPresent()) {
                memories.leave(output, IdClaims.memo(plan.runId(), input), false);
            }
        }
        settings.put(JobPlan.LOAD_INPUT, input);
        return input;
    }

    /** Those for the job, once it has left its id. */
    Map<String, String> settings() {
        return settings;
    }
}
