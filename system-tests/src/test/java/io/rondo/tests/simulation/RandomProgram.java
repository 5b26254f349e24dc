package io.rondo.tests.simulation;

import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.testing.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Makes the stages of a random program of shuffles, total orders, joins and lookups. Any of them may write too. */
final class RandomProgram {
    private static final int MAX_STEPS = 2;

    private final Simulation simulation;
    private final List<StageSpec> stages = new ArrayList<>();

    private RandomProgram(Simulation simulation) {
        this.simulation = simulation;
    }

    static List<StageSpec> stages(Simulation simulation) {
        RandomProgram program = new RandomProgram(simulation);
        int steps = simulation.below(MAX_STEPS + 1);
        List<Integer> records = List.of(program.add(StageKind.MAP, List.of(), List.of(), steps == 0));
        for (int step = 1; step <= steps; step++) {
            records = program.step(records, step == steps);
        }
        return program.stages;
    }

    /** Goes on with the records of some stages, and returns the stages that have the result. */
    private List<Integer> step(List<Integer> records, boolean last) {
        return switch (simulation.below(5)) {
            case 0 -> List.of(add(StageKind.MAP, List.of(), records, last));
            case 1 -> List.of(add(StageKind.REDUCE, records, List.of(plan(records)), last));
            case 2 -> join(records, last);
            default -> List.of(add(StageKind.REDUCE, records, List.of(), last));
        };
    }

    /** The stages of both strategies: the other side is shuffled too, or its maps fetch all records. */
    private List<Integer> join(List<Integer> records, boolean last) {
        int plan = plan(records);
        int other = add(StageKind.MAP, List.of(), List.of(plan), false);
        return List.of(
                add(StageKind.REDUCE, with(records, other), List.of(plan), last),
                add(StageKind.MAP, List.of(), with(records, plan), last));
    }

    private int plan(List<Integer> records) {
        int number = next(StageKind.PLAN);
        stages.add(new StageSpec(number, "", 1, records, List.of(), false));
        return number;
    }

    private int add(StageKind kind, List<Integer> reads, List<Integer> awaits, boolean last) {
        int number = next(kind);
        stages.add(new StageSpec(
                number,
                "",
                1 + simulation.below(kind == StageKind.MAP ? 4 : 3),
                reads,
                awaits,
                last || simulation.onceIn(4)));
        return number;
    }

    private int next(StageKind kind) {
        return kind.stage(
                (int) stages.stream().filter(stage -> stage.kind() == kind).count());
    }

    private static List<Integer> with(List<Integer> stages, int more) {
        return Stream.concat(stages.stream(), Stream.of(more)).toList();
    }
}
