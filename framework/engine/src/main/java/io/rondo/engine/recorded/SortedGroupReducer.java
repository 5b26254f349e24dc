package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.shuffle.Groups;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Gives a reducer sorted groups as the program described them: under their own key, and cut where it says. */
final class SortedGroupReducer implements Reducer<Object, Object, Object, Object> {
    private final Reducer<Object, Object, Object, Object> reducer;
    private final Grouping grouping;
    private final DataType valueType;

    /** Lent threads share this object if the reducer is stateless. */
    private final Map<Thread, UnaryOperator<Object>> copiers = new ConcurrentHashMap<>();

    SortedGroupReducer(Reducer<Object, Object, Object, Object> reducer, Grouping grouping, DataType values) {
        this.reducer = reducer;
        this.grouping = grouping;
        this.valueType = values;
    }

    @Override
    public void setup(TaskContext context) throws Exception {
        reducer.setup(context);
    }

    @Override
    public void reduce(Object key, Iterable<Object> values, Emitter<Object, Object> out) throws Exception {
        Object own = grouping.order() == null ? key : GroupOrder.ownKey(key);
        if (grouping.split() == null) {
            reducer.reduce(own, values, out);
            return;
        }
        Parts parts = new Parts(values.iterator());
        do {
            reducer.reduce(own, parts::once, out);
        } while (parts.nextPart());
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) throws Exception {
        reducer.cleanup(out);
    }

    /** Iterates over the values of a group's current part. */
    private final class Parts implements Iterator<Object> {
        private final Iterator<Object> values;
        private final UnaryOperator<Object> copy =
                copiers.computeIfAbsent(Thread.currentThread(), thread -> Copies.of(valueType));
        private Object previous;
        private Object ahead;
        private boolean hasAhead = true;
        /** Whether the value ahead begins the next part. */
        private boolean cut;

        private boolean iterated;
        /** A failure of the test of splitWhen. It is thrown again, since the reducer may have caught it. */
        private IllegalStateException failure;

        Parts(Iterator<Object> values) {
            this.values = values;
            this.ahead = values.next();
        }

        Iterator<Object> once() {
            if (iterated) {
                throw Groups.iteratedTwice();
            }
            iterated = true;
            return this;
        }

        boolean nextPart() {
            while (hasNext()) {
                next();
            }
            cut = false;
            iterated = false;
            return hasAhead;
        }

        @Override
        public boolean hasNext() {
            if (!hasAhead && values.hasNext()) {
                ahead = values.next();
                hasAhead = true;
                try {
                    cut = grouping.split().apply(previous, ahead);
                } catch (Exception e) {
                    failure = new IllegalStateException("the test of splitWhen failed", e);
                }
            }
            if (failure != null) {
                throw failure;
            }
            return hasAhead && !cut;
        }

        @Override
        public Object next() {
            if (!hasNext()) {
                throw new NoSuchElementException("the group has no further value");
            }
            hasAhead = false;
            previous = copy.apply(ahead);
            return ahead;
        }
    }
}
