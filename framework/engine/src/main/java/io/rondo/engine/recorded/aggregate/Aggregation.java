package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Combiner;
import io.rondo.api.Function1;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Turns the values of a group into results, by way of partial results. For one thread.
 *
 * @param start makes the partial result of one value, and keeps nothing that user code could change
 * @param merge may change and return one of its arguments
 * @param partials encodes partial results
 * @param finish emits the results of a group's partial result under the group's key
 * @param columnar empty if its states cannot be held in columns
 * @param inChunks the same for a hashed shuffle, where no partial result is made and states may have another form
 * @param readers the only functions of the user that are given the values; empty if whole values are kept
 * @param spills empty unless its partial results are {@link Spillable}
 */
public record Aggregation(
        Function1<Object, Object> start,
        Combiner<Object> merge,
        Codec<Object> partials,
        Mapper<Object, Object, Object, Object> finish,
        Optional<Columnar> columnar,
        Optional<Columnar> inChunks,
        Optional<List<Function1<Object, Object>>> readers,
        Optional<Spills> spills) {

    /** Finishes an aggregation whose partial result is its result. */
    public static final Mapper<Object, Object, Object, Object> AS_IT_IS = (key, partial, out) -> out.emit(key, partial);

    /** Counts values. */
    public static Aggregation count() {

        Function1<Object, Object> one = value -> 1L;
        Optional<Columnar> columnar = Optional.of(new Columnar(
                List.of(Statistic.count().part(one)),
                states -> ((Statistic.Count) states[0]).values(),
                Optional.empty()));
        return new Aggregation(
                one,
                (left, right) -> (Long) left + (Long) right,
                Codecs.value(DataType.of(Long.class)),
                AS_IT_IS,
                columnar,
                columnar,
                Optional.of(List.of()),
                Optional.empty());
    }

    /** Folds values with the user's function. */
    public static Aggregation fold(Combiner<Object> fold, DataType values) {
        return new Aggregation(
                Copies.of(values)::apply,
                fold,
                Codecs.value(values),
                AS_IT_IS,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The merge for a task that finishes its groups. Unlike a sender's, its partial results may spill. */
    public Combiner<Object> finalMerge() {
        return spills.isPresent() ? spills.get().limiting(merge) : merge;
    }

    /** Aggregates whole groups after a shuffle, in the order of their values. */
    public Reducer<Object, Object, Object, Object> reducer() {
        Combiner<Object> collect = finalMerge();
        return (key, values, out) -> {
            Iterator<Object> all = values.iterator();
            Object partial = start.apply(all.next());
            while (all.hasNext()) {
                partial = collect.combine(partial, start.apply(all.next()));
            }
            finish.map(key, partial, out);
        };
    }
}
