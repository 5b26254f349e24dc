package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Combiner;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.engine.data.codec.Codec;
import java.util.Arrays;

/** Aggregates without a shuffle, where all records of a key already follow each other in one task. */
public final class AdjacentAggregation implements Mapper<Object, Object, Object, Object> {
    private final Aggregation aggregation;
    private final Combiner<Object> merge;
    private final Codec<Object> keys;
    /** The encoded key of the current group; null before the first. */
    private byte[] group;

    private Object partial;

    public AdjacentAggregation(Aggregation aggregation, Codec<Object> keys) {
        this.aggregation = aggregation;
        this.merge = aggregation.finalMerge();
        this.keys = keys;
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
        byte[] encoded = keys.encode(key);
        Object next = aggregation.start().apply(value);
        if (Arrays.equals(group, encoded)) {
            partial = merge.combine(partial, next);
        } else {
            cleanup(out);
            group = encoded;
            partial = next;
        }
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) throws Exception {
        if (group != null) {
            aggregation.finish().map(keys.decode(group), partial, out);
        }
    }
}
