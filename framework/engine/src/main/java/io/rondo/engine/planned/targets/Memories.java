package io.rondo.engine.planned.targets;

import io.rondo.api.SaveMode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.Memo.Recollection;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.RejectLines;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What the targets of one job remember, and what the job will leave with them. A table keeps its {@link Memo}s in its ledger, and a
 * directory in its {@link IdList}. Targets go by their places among the plan's outputs. For one thread.
 */
final class Memories {
    private final JobPlan plan;
    private final Function<String, Storage> storages;

    private final boolean isLocal;

    /** The URIs of the outputs that have a list. */
    private final Map<Integer, String> directories = new TreeMap<>();

    /** As the last look has found them. */
    private final Map<Integer, IdList> lists = new HashMap<>();

    /** Each with whether it is exclusive. */
    private final Map<Integer, Map<Memo, Boolean>> left = new TreeMap<>();

    private final Map<Integer, Long> seen = new HashMap<>();

    /** @param remembering the outputs that are to remember files or positions. With a run id, all but the rejects have a list */
    Memories(JobPlan plan, Set<Integer> remembering, Function<String, Storage> storages, PathResolution paths) {
        this.plan = plan;
        this.storages = storages;
        this.isLocal = paths.local();
        for (int output = 0; output < plan.outputs().size(); output++) {
            var files = plan.outputs().get(output).files();
            if (files.isPresent()
                    && !(files.get().format() instanceof RejectLines)
                    && (remembering.contains(output) || !plan.runId().isEmpty())) {
                directories.put(output, paths.outputUri(files.get().path()));
            }
        }
    }

    /** Whether an output can keep a memory at all. The top of a storage has nothing beside it. */
    static boolean isPossible(JobPlan plan, int output, PathResolution paths) {
        return plan.outputs()
                .get(output)
                .files()
                .map(files ->
                        !files.singleFile() && !paths.outputUri(files.path()).matches("\\w+://[^/]*/?"))
                .orElseGet(() ->
                        TrackedSink.of(plan.outputs().get(output).destination()).isPresent());
    }

    /** The URIs of the lists. */
    List<String> uris() {
        return directories.values().stream().map(IdList::of).toList();
    }

    /** Reads the lists anew. */
    List<IdList> look() {
        lists.clear();
        return directories.keySet().stream().map(this::list).toList();
    }

    private IdList list(int output) {
        String directory = directories.get(output);
        return lists.computeIfAbsent(output, first -> IdList.read(storages.apply(directory), directory));
    }

    String nameOf(int output) {
        return directories.containsKey(output)
                ? LocalStorage.readable(directories.get(output))
                : TrackedSink.of(plan.outputs().get(output).destination())
                        .orElseThrow()
                        .target();
    }

    /**
     * A submitter may not reach a table that its cluster's workers do.
     *
     * @param exclusive whether the job leaves such memos under these keys, so that its reservation looks for them too
     */
    Recollection recall(int output, Set<String> keys, boolean exclusive) {
        if (directories.containsKey(output)) {
            return list(output).recall(keys);
        }
        List<Recollection> found = new ArrayList<>();
        try {
            SinkCalls.ask(
                    storages,
                    () -> Participant.of(plan, "").stream()
                            .filter(sinks -> sinks.outputs().contains(output))
                            .forEach(sinks -> found.add(sinks.recall(output, keys))));
        } catch (RondoException unreachable) {
            if (!exclusive && isLocal) {
                throw unreachable;
            } else if (!exclusive) {
                Warnings.give("It is not known whether " + nameOf(output) + " has this run's input already. "
                        + unreachable.getMessage());
            }
            found.add(Recollection.NONE);
        }
        seen.merge(output, found.get(0).latest(), Math::min);
        return found.get(0);
    }

    /** @param exclusive whether the job must fail if another load gets there first with the same memo */
    void leave(int output, Memo memo, boolean exclusive) {
        left.computeIfAbsent(output, first -> new LinkedHashMap<>()).merge(memo, exclusive, Boolean::logicalOr);
    }

    /**
     * Appends the lists to the job's outputs, and what is written to them to its positions. Returns the memos of its tables.
     *
     * @param input the digest that goes with the run id
     */
    List<Memo.ForTable> addTo(List<PlannedOutput> outputs, List<PositionPiece> pieces, String input) {
        boolean alone = directories.size() == 1 && outputs.stream().noneMatch(PlannedOutput::isSink);
        directories.forEach((output, directory) -> {
            if (plan.runId().isEmpty() && !left.containsKey(output)) {
                return;
            }
            IdList list = list(output);
            Set<Memo> memos =
                    new LinkedHashSet<>(left.getOrDefault(output, Map.of()).keySet());
            IdList.Load load =
                    new IdList.Load(plan.runId(), input, outputs.get(output).adds(), alone, output, memos);
            pieces.addAll(PositionPiece.of(outputs.size(), list.ids().id(), list.with(load)));
            outputs.add(
                    PlannedOutput.directory(RunIds.OUTPUT + outputs.size(), IdList.of(directory), SaveMode.OVERWRITE));
        });
        List<Memo.ForTable> ofTables = new ArrayList<>();
        left.forEach((output, memos) -> {
            if (!directories.containsKey(output)) {
                ofTables.add(new Memo.ForTable(
                        output,
                        memos.keySet().stream().filter(memos::get).toList(),
                        memos.keySet().stream().filter(memo -> !memos.get(memo)).toList(),
                        seen.getOrDefault(output, 0L)));
            }
        });
        return ofTables;
    }
}
