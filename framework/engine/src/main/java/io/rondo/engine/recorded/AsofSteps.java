package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Reducer;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Orders;
import io.rondo.engine.data.codec.Pair;
import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Action.Code;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.StepTypes;
import java.lang.reflect.Modifier;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Records an as-of join. One shuffle sorts both sides of each key by time, and its reducer remembers only the last value
 * of the right side. If both sides lie in columns, operators do the same by its {@link Form.Asof}.
 *
 * @param outer whether left records without a match are kept
 */
record AsofSteps(String verb, boolean outer, Side left, Side right, Function2<Object, Object, Object> result) {
    /** @param records under the keys of the join */
    record Side(Flow records, Function1<Object, Object> time) {}

    /** At one time the right side comes first, so that it matches. */
    private record Moment<K, T>(K key, T time, boolean left) {
        /** As the report of a failure names the group. */
        @Override
        public String toString() {
            return key + " at " + time;
        }
    }

    Flow joined() {
        DataType keyType = left.records.keyType();
        DataType moment = new DataType(Moment.class, List.of(keyType, timeType()));
        Codec<Object> moments = Codecs.key(timeType()).ordered() ? Codecs.key(moment) : Codecs.sortKey(moment);
        Codec<Object> keys = Codecs.grouped(moments, List.of("key"));
        Codec<Object> values =
                Pair.codec(Codecs.value(left.records.valueType()), Codecs.value(right.records.valueType()));
        ShuffleFormat format = ShuffleFormat.hashed(keys, values, 0).receivedAs(moments);
        Flow both = Flow.of(verb, List.of(sent(left, true), sent(right, false)), new Action.Union(), Flow.INTERNAL);
        Form form = new Form.Asof(rank(left), rank(right), outer, key -> ((Moment<?, ?>) key).key, this::ties, result);
        Action gather = new Action.Gather(format, Optional.of(() -> new Matching(this)), Code.KEEPS_KEYS, form);
        StepTypes types = left.records.types().withValues(() -> ResultTypes.of(result, verb));
        return both.then(verb, gather, types, result).with(Flow.Keys.ADJACENT);
    }

    private Form.Rank rank(Side side) {
        Function1<Object, Object> time = side.time;
        Class<?> type = timeType().type();
        return new Form.Rank(
                type == OffsetDateTime.class || type == ZonedDateTime.class ? value -> inUtc(time.apply(value)) : time,
                type);
    }

    private Comparator<Object> ties() {
        return Orders.byBytes(Codecs.value(right.records.valueType()));
    }

    private DataType timeType() {
        DataType type = ResultTypes.of(left.time, verb);
        // For two different types, the compiler infers what they have in common, and accepts the program.
        boolean inferred = Modifier.isAbstract(type.type().getModifiers())
                && !type.type().isEnum()
                && !type.type().isArray();
        if (inferred || type.type() == OffsetTime.class || !type.equals(ResultTypes.of(right.time, verb))) {
            throw new IllegalPlan(verb + " needs times of one type that can be sorted, and its functions return others."
                    + " Convert one of them, as in order -> order.time().toLocalDate().");
        }
        Orders.codec(type, verb);
        return type;
    }

    /** Records that can have no match travel only if they are kept. */
    private Flow sent(Side side, boolean isLeft) {
        boolean keyless = side.records.keyType().type() == Void.class;
        boolean kept = isLeft && outer;
        Function1<Object, Object> time = side.time;
        Form form = isLeft ? Form.OPAQUE : new Form.OtherSide();
        return side.records.mapKeys(verb, Flow.INTERNAL, time, form, (key, value, out) -> {
            Object at = inUtc(time.apply(value));
            if (kept || (at != null && (key != null || keyless))) {
                out.emit(new Moment<>(key, at, isLeft), isLeft ? new Pair(value, null) : new Pair(null, value));
            }
        });
    }

    /** As keys, two spellings of one instant would differ. */
    private static Object inUtc(Object time) {
        if (time instanceof OffsetDateTime moment) {
            return moment.withOffsetSameInstant(ZoneOffset.UTC);
        }
        return time instanceof ZonedDateTime moment ? moment.withZoneSameInstant(ZoneOffset.UTC) : time;
    }

    /** Gets the values of each {@link Moment} as a group. */
    private static final class Matching implements Reducer<Object, Object, Object, Object> {
        private final AsofSteps join;
        private final Codec<Object> keys;
        private final Comparator<Object> ties;
        private final UnaryOperator<Object> copy;

        /** The encoded key of the last right value; null before the first. */
        private byte[] latestKey;

        private Object latest;

        Matching(AsofSteps join) {
            this.join = join;
            this.keys = Codecs.shuffleKey(join.left.records.keyType());
            this.ties = join.ties();
            this.copy = Copies.of(join.right.records.valueType());
        }

        @Override
        public void reduce(Object group, Iterable<Object> pairs, Emitter<Object, Object> out) throws Exception {
            Moment<?, ?> moment = (Moment<?, ?>) group;
            byte[] key = keys.encode(moment.key);
            if (!moment.left) {
                latestKey = null;
                for (Object pair : pairs) {
                    Object value = ((Pair) pair).value();
                    if (latestKey == null || ties.compare(value, latest) < 0) {
                        latest = copy.apply(value);
                        latestKey = key;
                    }
                }
                return;
            }
            boolean found = Arrays.equals(key, latestKey);
            if (found || join.outer) {
                for (Object pair : pairs) {
                    Object match = found ? copy.apply(latest) : null;
                    out.emit(moment.key, FailedAt.call(join.result, ((Pair) pair).key(), match));
                }
            }
        }
    }
}
