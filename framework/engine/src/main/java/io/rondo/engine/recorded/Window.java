package io.rondo.engine.recorded;

import io.rondo.engine.recorded.aggregate.Aggregation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What is remembered of the earlier values of one sorted group. It shares no mutable object with the user's function,
 * which may change what it is given.
 */
interface Window {
    /** Takes the group's next value, and returns what the user's function gets beside it. */
    Object next(Object value) throws Exception;

    final class RowNumber implements Window {
        private long rows;

        @Override
        public Object next(Object value) {
            return ++rows;
        }
    }

    final class Lag implements Window {
        private final int distance;
        private final UnaryOperator<Object> copy;
        /** Grows to the distance, and is then a ring in which each value replaces the one that it is given. */
        private final List<Object> earlier = new ArrayList<>();

        private long rows;

        Lag(int distance, UnaryOperator<Object> copy) {
            this.distance = distance;
            this.copy = copy;
        }

        @Override
        public Object next(Object value) {
            if (earlier.size() < distance) {
                earlier.add(null);
            }
            return earlier.set((int) (rows++ % distance), copy.apply(value));
        }
    }

    final class Running implements Window {
        private final Aggregation aggregation;
        private final UnaryOperator<Object> copy;
        private Object partial;
        private Object total;

        /** @param aggregation has one result, and can go on after giving it */
        Running(Aggregation aggregation, UnaryOperator<Object> copy) {
            this.aggregation = aggregation;
            this.copy = copy;
        }

        @Override
        public Object next(Object value) throws Exception {
            Object one = aggregation.start().apply(value);
            partial = partial == null ? one : aggregation.merge().combine(partial, one);
            aggregation.finish().map(null, partial, (key, result) -> total = result);
            return copy.apply(total);
        }
    }
}
