package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Makes any graph of stages that the master accepts, also those that no program has. */
final class RandomStages {
    private static final int MAX_STAGES = 7;

    private final IntUnaryOperator below;

    /** @param below gives a random number from 0 up to its argument, which is excluded */
    RandomStages(IntUnaryOperator below) {
        this.below = below;
    }

    /** One in three has one shuffle or none. */
    List<StageSpec> graph() {
        if (oneIn(3)) {
            return StageSpec.mapReduce(tasks(StageKind.MAP), below.applyAsInt(4));
        }
        List<StageSpec> stages = new ArrayList<>();
        for (int size = 2 + below.applyAsInt(MAX_STAGES - 1); stages.size() < size; ) {
            stages.add(after(stages));
        }
        return stages;
    }

    private StageSpec after(List<StageSpec> earlier) {
        StageKind kind = earlier.isEmpty() || oneIn(4) ? StageKind.MAP : oneIn(4) ? StageKind.PLAN : StageKind.REDUCE;
        int number = kind.stage(
                (int) earlier.stream().filter(stage -> stage.kind() == kind).count());
        List<Integer> readable = numbers(earlier, stage -> stage.kind() != StageKind.PLAN);
        List<Integer> reads = kind == StageKind.MAP
                ? List.of()
                : Stream.generate(
                                () -> readable.get(oneIn(2) ? readable.size() - 1 : below.applyAsInt(readable.size())))
                        .limit(oneIn(3) ? 2 : 1)
                        .toList();
        List<Integer> awaits = numbers(earlier, stage -> oneIn(stage.kind() == StageKind.PLAN ? 2 : 8));
        return new StageSpec(number, "steps", tasks(kind), reads, awaits, kind != StageKind.PLAN && !oneIn(3));
    }

    private int tasks(StageKind kind) {
        return switch (kind) {
            case MAP -> oneIn(10) ? 0 : 1 + below.applyAsInt(6);
            case REDUCE -> 1 + below.applyAsInt(3);
            case PLAN, OUTPUT -> 1;
        };
    }

    /** Each attempt of a planning task may choose otherwise. */
    Choice choice(List<StageSpec> stages, AttemptId planning) {
        return new Choice(
                planning.name().getBytes(StandardCharsets.UTF_8),
                numbers(stages, stage -> stage.awaits().contains(planning.stage()) && oneIn(2)));
    }

    private static List<Integer> numbers(List<StageSpec> stages, Predicate<StageSpec> wanted) {
        return stages.stream().filter(wanted).map(StageSpec::number).toList();
    }

    private boolean oneIn(int times) {
        return below.applyAsInt(times) == 0;
    }
}
