package io.rondo.engine.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapped;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reduced;
import io.rondo.api.Shuffled;
import io.rondo.api.Text;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Programs that use the earlier names of steps still compile. */
@SuppressWarnings("deprecation")
class EarlierNamesTest {
    private static final class Old implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Mapped<String, Long> rows = plan.read(Text.lines(args.get(0)))
                    .map(
                            (Long at, String line, Emitter<String, Long> out) -> out.emit(line, at),
                            String.class,
                            Long.class);
            Shuffled<String, Long> shuffled = rows.combine(Long::sum).reducers(2);
            Reduced<String, Long> sums = shuffled.reduce(
                    (String key, Iterable<Long> values, Emitter<String, Long> out) -> out.emit(key, 1L));
            sums.write(Text.table(args.get(1)));
        }
    }

    @Test
    void theEarlierNamesStillCompile() {
        JobPlan plan = Plans.define(new Old(), List.of("in", "out"));
        assertEquals(2, PlansTest.shuffle(plan).partitions());
        assertEquals(1, plan.outputs().size());
    }
}
