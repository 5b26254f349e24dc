package io.rondo.engine.planned.job;

import io.rondo.api.IllegalPlan;
import io.rondo.api.SaveMode;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.RejectLines;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Asks a job's targets whether a run with its id has committed. Tables answer from their ledgers. A directory has a list
 * of ids beside it, which is stored as a {@link Position} is: it is one more output of the job, so it changes with the
 * job's decision, and its reservation keeps a second run out. For one thread.
 */
public final class RunIds {
    /** How the names of the outputs that are such lists begin. Those that a program gives have no space. */
    public static final String OUTPUT = "ids ";

    private static final int MAX_CHARACTERS = 250;

    private final JobPlan plan;
    private final Function<String, Storage> storages;

    /** The URIs of the outputs that remember the id. Rejects do not, since they may go elsewhere in each try. */
    private final List<String> directories;

    /** As the last look has found them, by the URIs of the lists. */
    private final Map<String, Position> lists = new LinkedHashMap<>();

    RunIds(JobPlan plan, Function<String, Storage> storages, PathResolution paths) {
        this.plan = plan;
        this.storages = storages;
        String id = plan.runId();
        if (id.length() > MAX_CHARACTERS) {
            throw RondoException.user(
                    "bad-setting",
                    "A run id has at most " + MAX_CHARACTERS + " characters, not " + id.length()
                            + ". Check the value that the scheduler gives to --run-id.");
        }
        this.directories = id.isEmpty()
                ? List.of()
                : plan.outputs().stream()
                        .flatMap(output -> output.files().stream())
                        .filter(files -> !(files.format() instanceof RejectLines))
                        .map(files -> paths.outputUri(files.path()))
                        .toList();
    }

    /** The URIs of the lists. */
    List<String> uris() {
        return directories.stream().map(RunIds::listOf).toList();
    }

    private static String listOf(String directory) {
        return HiddenNames.beside(directory.replaceFirst("/$", "")) + HiddenNames.IDS;
    }

    /** Throws {@link NothingNew} if the load is done, and USER {@code output-reserved} if it may be under way. */
    void requireNew() {
        if (plan.runId().isEmpty()) {
            return;
        }
        Map<String, Boolean> targets = look();
        if (targets.containsValue(true) && targets.containsValue(false)) {
            targets = look(); // the other run may have committed between two of the questions
        }
        if (targets.isEmpty()) {
            throw new IllegalPlan(
                    "Only directories, databases and Iceberg tables remember a run id, and the job writes to none."
                            + " Leave the id out, or write a directory too.");
        } else if (!targets.containsValue(false)) {
            noteMissingTargets();
            throw NothingNew.committed(
                    plan.name(),
                    "A run with the id " + plan.runId() + " has committed already, so the job does not run again.");
        } else if (targets.containsValue(true)) {
            throw RondoException.user(
                    "output-exists",
                    "A run with the id " + plan.runId() + " has committed to " + first(targets, true)
                            + ", but not to " + first(targets, false)
                            + ". This run has written nothing. If it is another load, give it"
                            + " another id. If it is a retry, load the missing targets alone.");
        }
    }

    private static String first(Map<String, Boolean> targets, boolean hasId) {
        return targets.keySet().stream()
                .filter(target -> targets.get(target) == hasId)
                .findFirst()
                .orElseThrow();
    }

    /** Whether each target has the id, by its name. */
    private Map<String, Boolean> look() {
        Map<String, Boolean> targets = new LinkedHashMap<>();
        for (String directory : directories) {
            String name = PositionDirectory.readable(directory);
            PositionDirectory list = new PositionDirectory(storages.apply(directory), listOf(directory));
            Position ids = list.read();
            if (list.isReserved()) { // the run that holds it may not have published all its outputs yet
                throw RondoException.user(
                        ErrorCode.OUTPUT_RESERVED,
                        "Another run is writing to " + name + ". Wait for its end."
                                + " If it ran without a cluster and has died, or a cluster has lost it, run bin/rondo recover "
                                + ShellWords.path(list.toString()) + ".");
            }
            lists.put(listOf(directory), ids);
            targets.put(name, ids.sources().containsKey(plan.runId()));
        }
        JobPlanner.askSinks(storages, () -> {
            for (Participant sinks : Participant.of(plan, "")) {
                List<TrackedSink> loaded = sinks.loadedTables();
                sinks.tables()
                        .map(Map.Entry::getValue)
                        .forEach(table -> targets.put(table.target(), loaded.contains(table)));
            }
        });
        return targets;
    }

    /** A consumer may have taken an output away, so its absence is no reason to load it again. */
    private void noteMissingTargets() {
        for (String directory : directories) {
            noteIfMissing(
                    PositionDirectory.readable(directory),
                    () -> !BucketLayout.isTaken(storages.apply(directory), directory));
        }
        JobPlanner.askSinks(
                storages,
                () -> plan.outputs().stream()
                        .flatMap(output -> TrackedSink.of(output.destination()).stream())
                        .forEach(table -> noteIfMissing(
                                table.target(),
                                () -> table.inspect(Optional.empty()).finding() == TrackedSink.Finding.DROPPED)));
    }

    private void noteIfMissing(String target, Callable<Boolean> isMissing) {
        try {
            if (isMissing.call()) {
                Warnings.give(target + " has been removed since the run with the id " + plan.runId()
                        + " wrote it. To write it again, give another id.");
            }
        } catch (Exception e) {
            Warnings.notice("It is not known whether " + target + " is still there: " + e.getMessage());
        }
    }

    /** Appends the lists to the job's outputs, and what is written to them to its positions. */
    void addTo(List<PlannedOutput> outputs, List<PositionPiece> pieces) {
        lists.forEach((uri, last) -> {
            pieces.addAll(PositionPiece.of(outputs.size(), last.id(), with(last, plan.runId())));
            outputs.add(PlannedOutput.directory(OUTPUT + outputs.size(), uri, SaveMode.OVERWRITE));
        });
    }

    /** A list has the time of each id in the place of a source's text. */
    static Position with(Position last, String id) {
        Position next = Position.begin();
        Instant oldest = next.time().minus(RunLedger.RETENTION);
        next.sources().put(id, next.time().toString());
        last.sources().entrySet().stream()
                .filter(entry -> !Instant.parse(entry.getValue()).isBefore(oldest))
                .sorted(Map.Entry.<String, String>comparingByValue().reversed())
                .limit(RunLedger.MAX_IDS - 1L)
                .forEachOrdered(entry -> next.sources().put(entry.getKey(), entry.getValue()));
        return next;
    }
}
