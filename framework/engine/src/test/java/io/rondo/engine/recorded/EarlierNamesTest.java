package io.rondo.engine.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Combiner;
import io.rondo.api.Emitter;
import io.rondo.api.Mapped;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Reduced;
import io.rondo.api.Shuffled;
import io.rondo.api.Text;
import io.rondo.api.codec.ByteInput;
import io.rondo.api.codec.ByteOutput;
import io.rondo.api.codec.Codec;
import io.rondo.api.codec.FallbackCodecs;
import io.rondo.api.codec.LongValueCodec;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.engine.recorded.graph.JobPlan;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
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

    @Test
    void aFoldedDatasetTellsItsChoices() {
        Combiner<Long> sum = Long::sum;
        Program program = (plan, args) -> {
            Shuffled<Long, Long> sums = plan.read(Range.of(3, 1))
                    .map((Long n, Void none, Emitter<Long, Long> out) -> out.emit(n, n), Long.class, Long.class)
                    .fold(sum)
                    .sorted();
            assertEquals(sum, sums.combiner());
            assertTrue(sums.totalOrder());
            sums.write(Text.table("out"));
        };
        Plans.define(program, List.of());
    }

    /** Rondo has no codec for it. */
    private interface Code {
        long number();
    }

    public static final class Codes implements FallbackCodecs, Codec<Code> {
        @Override
        @SuppressWarnings("unchecked")
        public <T> Optional<Codec<T>> find(Class<T> type) {
            return type == Code.class ? Optional.of((Codec<T>) this) : Optional.empty();
        }

        @Override
        public void write(Code value, ByteOutput out) {
            new LongValueCodec().write(value.number(), out);
        }

        @Override
        public Code read(ByteInput in) {
            long number = new LongValueCodec().read(in);
            return () -> number;
        }

        @Override
        public boolean ordered() {
            return false;
        }

        @Override
        public String name() {
            return "code";
        }
    }

    @Test
    void aProvidedCodecServesKeysAndValues() throws Exception {
        Program program = (plan, args) -> plan.read(Range.of(6, 2))
                .map(
                        (Long n, Void none, Emitter<Code, Code> out) -> out.emit(() -> n % 2, () -> n),
                        Code.class,
                        Code.class)
                .fold((a, b) -> () -> a.number() + b.number())
                .map(
                        (Code key, Code sum, Emitter<Long, Long> out) -> out.emit(key.number(), sum.number()),
                        Long.class,
                        Long.class)
                .write(Text.table("out"));
        byte[] part = LocalJobRunner.run(program, 1).files().get("main").get("part-r-00000");
        assertEquals(
                List.of("0\t6", "1\t9"),
                new String(part, StandardCharsets.UTF_8).lines().sorted().toList());
    }
}
