package io.rondo.engine.planned.stage;

import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;

/** A stage while the plan is being cut; see {@link Stage} for the fields. Its sets keep the order of insertion. */
final class StageDraft {
    final Stage.Kind kind;
    final List<Integer> heads = new ArrayList<>();
    final Set<String> steps = new LinkedHashSet<>();
    final Set<StageDraft> reads = new LinkedHashSet<>();
    final Set<StageDraft> awaits = new LinkedHashSet<>();
    /** By id. */
    final Map<Integer, Shuffle> sends = new TreeMap<>();

    final Set<Integer> outputs = new TreeSet<>();
    int tasks;
    int planner = PlanNode.NONE;
    Optional<Integer> divider = Optional.empty();

    StageDraft(Stage.Kind kind, int head, int tasks) {
        this.kind = kind;
        this.tasks = tasks;
        heads.add(head);
    }

    /** Whether stages may wait for others: none of those is among them or waits for one of them. */
    static boolean mayWait(Set<StageDraft> waiting, Set<StageDraft> others) {
        return Collections.disjoint(waiting, sorted(others));
    }

    /** These stages and all above them, each after those that it reads or awaits. */
    private static Set<StageDraft> sorted(Collection<StageDraft> stages) {
        Set<StageDraft> sorted = new LinkedHashSet<>();
        addSorted(stages, sorted);
        return sorted;
    }

    private static void addSorted(Collection<StageDraft> stages, Set<StageDraft> sorted) {
        for (StageDraft stage : stages) {
            if (!sorted.contains(stage)) {
                addSorted(stage.awaits, sorted);
                addSorted(stage.reads, sorted);
                sorted.add(stage);
            }
        }
    }

    /**
     * Orders the stages. Map stages that differ only in their input become one, so a union of many inputs is one stage.
     *
     * @param physical gives the id in the physical plan of a node that begins a stage
     */
    static List<Stage> finish(List<StageDraft> drafts, IntUnaryOperator physical) {
        List<StageDraft> kept = new ArrayList<>();
        Map<StageDraft, Integer> indexes = new HashMap<>();
        for (StageDraft draft : sorted(drafts)) {
            int index = 0;
            while (index < kept.size() && !kept.get(index).isLike(draft)) {
                index++;
            }
            if (index == kept.size()) {
                kept.add(draft);
            } else {
                kept.get(index).absorb(draft);
            }
            indexes.put(draft, index);
        }
        return kept.stream().map(draft -> draft.stage(indexes, physical)).toList();
    }

    private boolean isLike(StageDraft other) {
        return kind == Stage.Kind.MAP
                && other.kind == kind
                && sends.keySet().equals(other.sends.keySet())
                && outputs.equals(other.outputs)
                && awaits.equals(other.awaits);
    }

    private void absorb(StageDraft other) {
        heads.addAll(other.heads);
        steps.addAll(other.steps);
        tasks += other.tasks;
    }

    private Stage stage(Map<StageDraft, Integer> indexes, IntUnaryOperator physical) {
        return new Stage(
                indexes.get(this),
                kind,
                heads.stream().map(physical::applyAsInt).toList(),
                String.join(", ", steps),
                tasks,
                indexes(reads, indexes),
                indexes(awaits, indexes),
                sends.values().stream()
                        .map(sent -> sent.withRanges(sent.boundaries(), physical.applyAsInt(sent.planner())))
                        .toList(),
                List.copyOf(outputs),
                physical.applyAsInt(planner),
                divider.map(physical::applyAsInt));
    }

    private static List<Integer> indexes(Set<StageDraft> stages, Map<StageDraft, Integer> all) {
        return stages.stream().map(all::get).distinct().sorted().toList();
    }
}
