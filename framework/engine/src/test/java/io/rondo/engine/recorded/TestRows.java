package io.rondo.engine.recorded;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Range;
import io.rondo.api.Text;
import java.util.List;

/** What the tests of single steps share. */
final class TestRows {
    private TestRows() {}

    /** The numbers from 0, which so many tasks share in turn. */
    static Dataset<Long, Long> numbers(Plan plan, long count, int tasks) {
        return plan.read(Range.of(count, tasks)).mapWithKey((number, none) -> number);
    }

    static void assertRefused(String message, Function1<Plan, Dataset<?, ?>> query) {
        IllegalPlan refusal = assertThrows(
                IllegalPlan.class,
                () -> Plans.define(
                        (plan, args) -> query.apply(plan).map(value -> "").write(Text.values("out")), List.of()));
        assertTrue(refusal.getMessage().contains(message), refusal.getMessage());
    }
}
