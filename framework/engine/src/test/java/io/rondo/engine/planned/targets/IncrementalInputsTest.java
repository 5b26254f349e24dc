package io.rondo.engine.planned.targets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Text;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncrementalInputsTest {
    @Test
    void anInputThatIsOnlyShownCannotBeIncremental() {
        JobPlan plan = Plans.define(
                (steps, args) -> {
                    steps.read(Text.lines("events").incremental("position")).show(3);
                    steps.read(Text.lines("other")).write(Text.values("out"));
                },
                List.of());
        assertThrows(IllegalPlan.class, () -> IncrementalInputs.of(plan, ""));
    }

    @Test
    void theOptionLeavesTheRightSideOfAnAsofJoinWhole() {
        JobPlan plan = Plans.define(
                (steps, args) -> steps.read(Text.lines("sales"))
                        .asofJoin(
                                steps.read(Text.lines("prices")),
                                a -> a,
                                b -> b,
                                String::length,
                                String::length,
                                (a, b) -> a)
                        .write(Text.values("out")),
                List.of());
        assertEquals(Map.of(0, "position"), IncrementalInputs.of(plan, "position"));
    }
}
