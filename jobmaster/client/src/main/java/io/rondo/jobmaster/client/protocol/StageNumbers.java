package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Translates between the stages of a plan and the numbers by which ids and the master name them. */
public final class StageNumbers {
    private final StageGraph graph;
    private final List<Stage> stages;
    private final List<Integer> numbers = new ArrayList<>();

    public StageNumbers(StageGraph graph) {
        this.graph = graph;
        this.stages = graph.stages();
        int[] counts = new int[StageKind.values().length];
        for (Stage stage : stages) {
            StageKind kind = StageKind.valueOf(stage.kind().name());
            numbers.add(kind.stage(counts[kind.ordinal()]++));
        }
    }

    public int of(Stage stage) {
        return numbers.get(stage.index());
    }

    public Stage stage(int number) {
        return stages.get(numbers.indexOf(number));
    }

    /** The stages as a submission has them, with their whole descriptions. */
    public List<StageSpec> specs() {
        StageDescriber describer = new StageDescriber(graph, this);
        return stages.stream()
                .map(stage -> new StageSpec(
                        of(stage),
                        stage.steps(),
                        stage.tasks(),
                        numbers(stage.reads()),
                        numbers(stage.awaits()),
                        stage.hasManifests(),
                        Optional.of(describer.describe(stage))))
                .toList();
    }

    /** The first stage is never skipped, and its first task writes the positions of a job that has any. */
    public List<StageSpec> specs(boolean hasPositions) {
        List<StageSpec> specs = new ArrayList<>(specs());
        if (hasPositions) {
            specs.set(0, specs.get(0).writing());
        }
        return specs;
    }

    private List<Integer> numbers(List<Integer> indexes) {
        return indexes.stream().map(numbers::get).toList();
    }
}
