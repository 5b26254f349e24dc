package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.Function2;
import io.rondo.api.Reducer;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * Ranks the values of sorted groups. It gets the values that sort alike as a group of their own, so it need not ask the
 * ordering function again.
 */
final class RankReducer implements Reducer<Object, Object, Object, Object> {
    private final Function2<Object, Object, Object> result;
    private final Function2<Object, Object, Boolean> split;
    private final Codec<Object> keys;
    private final UnaryOperator<Object> copy;
    private final boolean dense;
    private byte[] group;
    private Object previous;
    private long rows;
    private long rank;

    /** @param split null unless the groups are cut into parts */
    RankReducer(
            Function2<Object, Object, Object> result,
            Function2<Object, Object, Boolean> split,
            Flow input,
            boolean dense) {
        this.result = result;
        this.split = split;
        this.keys = Codecs.shuffleKey(input.keyType());
        this.copy = split == null ? value -> null : Copies.of(input.valueType());
        this.dense = dense;
    }

    @Override
    public void reduce(Object key, Iterable<Object> ties, Emitter<Object, Object> out) throws Exception {
        byte[] encoded = keys.encode(key);
        rows = Arrays.equals(encoded, group) ? rows : 0;
        group = encoded;
        boolean first = true;
        for (Object value : ties) {
            rows = rows > 0 && split != null && split.apply(previous, value) ? 1 : rows + 1;
            if (first || rows == 1) {
                rank = dense && rows > 1 ? rank + 1 : rows;
            }
            first = false;
            previous = copy.apply(value);
            out.emit(key, FailedAt.call(result, value, rank));
        }
    }
}
