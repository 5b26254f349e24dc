package io.rondo.engine.planned.targets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Lookup;
import io.rondo.api.Text;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Joins orders with customers, and also writes the customers. */
    private static JobPlan join(
            Input<Long, String> orders, Input<Long, String> customers, boolean readsTwice, boolean byLookup) {
        return Plans.define(
                (steps, args) -> {
                    var kept = steps.read(customers);
                    kept.write(Text.values("kept"));
                    var left = steps.read(orders).keyBy(line -> line);
                    var right = (readsTwice ? steps.read(Text.lines("customers")) : kept).keyBy(line -> line);
                    if (byLookup) {
                        Lookup<String, String> table = right.lookup();
                        left.map(order -> order + table.get(order)).write(Text.values("out"));
                    } else {
                        left.join(right, (order, customer) -> order).write(Text.values("out"));
                    }
                },
                List.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOtherSideMustNotBeIncrementalToo(boolean byLookup) {
        Input<Long, String> orders = Text.lines("orders");
        Input<Long, String> customers = Text.lines("customers");
        JobPlan plain = join(orders, customers, false, byLookup);
        JobPlan declared = join(orders.incremental("p"), customers.incremental("p"), false, byLookup);
        assertEquals(
                "incremental-join",
                assertThrows(RondoException.class, () -> IncrementalInputs.of(plain, "p"))
                        .code());
        assertEquals(
                "incremental-join",
                assertThrows(RondoException.class, () -> IncrementalInputs.of(declared, ""))
                        .code());
        assertEquals(Map.of(0, "p", 1, "p"), IncrementalInputs.of(join(orders, customers, true, byLookup), "p"));
        assertEquals(
                Map.of(0, "p"), IncrementalInputs.of(join(orders, customers.incremental("p"), false, byLookup), ""));
        try (Warnings.Watch accepting = Warnings.watch(Map.of("rondo.accept", "incremental-join"))) {
            assertEquals(2, IncrementalInputs.of(declared, "").size());
            assertEquals(Set.of(Finding.INCREMENTAL_JOIN), accepting.met());
        }
    }

    @Test
    void newRowsMayMeetTheirOwnTotals() {
        JobPlan plan = Plans.define(
                (steps, args) -> {
                    var sales = steps.read(Text.lines("sales")).keyBy(line -> line);
                    sales.join(sales.byKey().count(), (sale, count) -> sale + count)
                            .write(Text.values("out"));
                },
                List.of());
        assertEquals(Map.of(0, "p"), IncrementalInputs.of(plan, "p"));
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
