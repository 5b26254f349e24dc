package io.rondo.engine.planned.legacy;

import io.rondo.api.Combiner;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Mapped;
import io.rondo.api.Output;
import io.rondo.api.Partitioner;
import io.rondo.api.Plan;
import io.rondo.api.Range;
import io.rondo.api.Reduced;
import io.rondo.api.Reducer;
import io.rondo.api.Shuffled;
import io.rondo.api.codec.Codec;
import io.rondo.api.format.RangeRecords;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.recorded.Plans;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Optional;

/**
 * The methods of release d0439ca that adapted classes call. Each has the name and types of the original, with the
 * receiver first; {@link ClassAdapter} finds them by these.
 *
 * <p>Records are {@link PendingSteps}, unless code that was compiled against a later release has made them. Then the step is
 * applied at once, as in that release.
 */
@SuppressWarnings("deprecation")
public final class OldCalls {
    private OldCalls() {}

    public static Input<Long, Void> of(long records, int tasks) {
        return new Input<>(
                List.of(), new RangeRecords(), Long.class, Void.class, Optional.of(new Range(records, tasks)));
    }

    public static <T> Codec<T> value(Class<T> type) {
        return new EngineCodec<>(Codecs.value(type));
    }

    /** The last name holds. */
    public static Plan name(Plan plan, String name) {
        return Plans.replaceName(plan, name);
    }

    public static Plan speculation(Plan plan, boolean allowed) {
        return Plans.replaceSpeculation(plan, allowed);
    }

    /** Postponed as writes are, so that the outputs keep their order. */
    public static Plan output(Plan plan, String name, Output<?, ?> output) {
        Plans.postpone(plan, () -> plan.output(name, output));
        return plan;
    }

    public static <K, V> UnmappedInput<K, V> read(Plan plan, Input<K, V> input) {
        return new UnmappedInput<>(plan, input);
    }

    public static <K, V> Mapped<K, V> and(Mapped<K, V> records, Mapped<K, V> other) {
        return records instanceof PendingSteps<K, V> pending ? pending.andLater(other) : records.and(other);
    }

    public static <K, V> Shuffled<K, V> fold(Mapped<K, V> records, Combiner<V> fold) {
        return fold((Shuffled<K, V>) records, fold);
    }

    public static <K, V> Shuffled<K, V> fold(Shuffled<K, V> records, Combiner<V> fold) {
        return records instanceof PendingSteps<?, ?> ? combine(records, fold) : records.fold(fold);
    }

    public static <K, V> Shuffled<K, V> combine(Mapped<K, V> records, Combiner<V> combiner) {
        return combine((Shuffled<K, V>) records, combiner);
    }

    public static <K, V> Shuffled<K, V> combine(Shuffled<K, V> records, Combiner<V> combiner) {
        return records instanceof PendingSteps<K, V> pending
                ? pending.shuffle().combineLater(combiner)
                : records.combine(combiner);
    }

    public static <K, V> Shuffled<K, V> partitionBy(Mapped<K, V> records, Partitioner<K> partitioner) {
        return partitionBy((Shuffled<K, V>) records, partitioner);
    }

    public static <K, V> Shuffled<K, V> partitionBy(Shuffled<K, V> records, Partitioner<K> partitioner) {
        return records instanceof PendingSteps<K, V> pending
                ? pending.shuffle().partitionLater(partitioner)
                : records.partitionBy(partitioner);
    }

    public static <K, V> Shuffled<K, V> groupBy(Mapped<K, V> records, String... components) {
        return groupBy((Shuffled<K, V>) records, components);
    }

    public static <K, V> Shuffled<K, V> groupBy(Shuffled<K, V> records, String... components) {
        return records instanceof PendingSteps<K, V> pending
                ? pending.shuffle().groupLater(components)
                : records.groupBy(components);
    }

    public static <K, V> Shuffled<K, V> sorted(Mapped<K, V> records) {
        return sorted((Shuffled<K, V>) records);
    }

    public static <K, V> Shuffled<K, V> sorted(Shuffled<K, V> records) {
        return records instanceof PendingSteps<K, V> pending ? pending.shuffle().sortLater() : records.sorted();
    }

    public static <K, V> Shuffled<K, V> reducers(Mapped<K, V> records, int count) {
        return reducers((Shuffled<K, V>) records, count);
    }

    public static <K, V> Shuffled<K, V> reducers(Shuffled<K, V> records, int count) {
        return records instanceof PendingSteps<K, V> pending
                ? pending.shuffle().resizeLater(count)
                : records.reducers(count);
    }

    public static <K, V, K2, V2> Reduced<K2, V2> reduce(
            Mapped<K, V> records, Class<? extends Reducer<K, V, K2, V2>> reducer) {
        return reduce((Shuffled<K, V>) records, reducer);
    }

    public static <K, V, K2, V2> Reduced<K2, V2> reduce(
            Shuffled<K, V> records, Class<? extends Reducer<K, V, K2, V2>> reducer) {
        return records instanceof PendingSteps<K, V> pending
                ? pending.shuffle().reduceLater(groups -> groups.reduce(reducer), () -> instanceOf(reducer))
                : records.reduce(reducer);
    }

    public static <K, V, K2, V2> Reduced<K2, V2> reduce(Mapped<K, V> records, Reducer<K, V, K2, V2> reducer) {
        return reduce((Shuffled<K, V>) records, reducer);
    }

    public static <K, V, K2, V2> Reduced<K2, V2> reduce(Shuffled<K, V> records, Reducer<K, V, K2, V2> reducer) {
        return records instanceof PendingSteps<K, V> pending
                ? pending.shuffle().reduceLater(groups -> groups.reduce(reducer), () -> reducer)
                : records.reduce(reducer);
    }

    public static <K, V> Mapped<K, V> write(Mapped<K, V> records, Output<? super K, ? super V> output) {
        write((Reduced<K, V>) records, output);
        return records;
    }

    public static <K, V> Reduced<K, V> write(Shuffled<K, V> records, Output<? super K, ? super V> output) {
        return records instanceof PendingSteps<K, V> pending ? pending.writeLater(output) : records.write(output);
    }

    public static <K, V> Reduced<K, V> write(Reduced<K, V> records, Output<? super K, ? super V> output) {
        return records instanceof PendingSteps<K, V> pending ? pending.writeLater(output) : records.write(output);
    }

    private static <T> T instanceOf(Class<T> type) {
        try {
            Constructor<T> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalPlan(type.getName() + " cannot be made: " + e, e);
        }
    }
}
