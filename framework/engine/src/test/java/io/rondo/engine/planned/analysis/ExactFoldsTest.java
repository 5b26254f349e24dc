package io.rondo.engine.planned.analysis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Combiner;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A combiner's lambda does not name its body, so all lambdas of one class get one verdict. */
class ExactFoldsTest {
    static class Sum implements Combiner<Long> {
        @Override
        public Long combine(Long a, Long b) {
            return plus(b, a);
        }

        long plus(long a, long b) {
            return a + b;
        }
    }

    static final class Overriding extends Sum {
        @Override
        long plus(long a, long b) {
            return a + 1;
        }
    }

    static final class Exact {
        static final List<Combiner<?>> ALL = List.of(
                (Combiner<Long>) (a, b) -> a + b,
                (Combiner<Integer>) (a, b) -> b + a,
                (Combiner<Long>) Long::sum,
                (Combiner<Integer>) Math::max,
                (Combiner<Long>) (a, b) -> Math.min(a, b),
                new Sum());

        private Exact() {}
    }

    record Average() implements Combiner<Long> {
        @Override
        public Long combine(Long a, Long b) {
            return (a + b) / 2;
        }
    }

    record First() implements Combiner<Long> {
        @Override
        public Long combine(Long a, Long b) {
            return a;
        }
    }

    record Twice() implements Combiner<Long> {
        @Override
        public Long combine(Long a, Long b) {
            return a + b + b;
        }
    }

    record Doubles() implements Combiner<Double> {
        @Override
        public Double combine(Double a, Double b) {
            return a + b;
        }
    }

    record Narrowing() implements Combiner<Long> {
        @Override
        public Long combine(Long a, Long b) {
            return (long) Math.max(a.intValue(), b.intValue());
        }
    }

    record Capped() implements Combiner<Long> {
        @Override
        public Long combine(Long a, Long b) {
            return a > 100 ? a : a + b;
        }
    }

    static final class Mixed {
        static final Combiner<Long> SUM = (a, b) -> a + b;
        static final Combiner<Long> COUNT = (a, b) -> a + 1;

        private Mixed() {}
    }

    @Test
    void sumsMinimaAndMaximaOfIntegersAreExact() {
        Exact.ALL.forEach(fold -> assertTrue(ExactFolds.isExact(fold), fold.toString()));
    }

    @Test
    void nothingElseIs() {
        List.<Combiner<?>>of(
                        new Overriding(),
                        new Average(),
                        new First(),
                        new Twice(),
                        new Doubles(),
                        new Narrowing(),
                        new Capped(),
                        Mixed.COUNT,
                        Mixed.SUM)
                .forEach(fold -> assertFalse(ExactFolds.isExact(fold), fold.toString()));
    }
}
