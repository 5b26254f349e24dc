package io.rondo.engine.executed.task;

import io.rondo.api.Emitter;
import io.rondo.api.Function2;
import io.rondo.api.Mapper;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Decimals;
import io.rondo.engine.data.shuffle.BroadcastTable;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;
import java.util.function.UnaryOperator;

/**
 * Joins each record of the left side with its partners in a table of the whole right side. Immutable records are joined
 * in batches, since the table finds many keys at once faster than one after the other.
 */
final class HashJoin implements Mapper<Object, Object, Object, Object> {
    private static final int BATCH = 64;

    private final Function2<Object, Object, Object> function;
    private final JoinType type;
    private final UnaryOperator<Object> copyLeft;
    /** Gives a key the form that a merge would, so that the result does not depend on the strategy. */
    private final UnaryOperator<Object> asShuffled;

    private final BroadcastTable.Reader right;
    private final TaskHost host;
    private final boolean mutable;
    private final Object[] keys = new Object[BATCH];
    private final Object[] values = new Object[BATCH];
    private int waiting;

    HashJoin(Action.Join join, DataType keyType, BroadcastTable table, TaskHost host) {
        this.function = join.function();
        this.type = join.type();
        this.copyLeft = Copies.of(join.leftType());
        this.asShuffled = Decimals.canonicalKeys(keyType);
        this.right = table.reader(join.right().keys(), join.right().values());
        this.host = host;
        this.mutable = Copies.needed(keyType) || Copies.needed(join.leftType());
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
        if (mutable) {
            join(key, value, right.find(key), out);
            return;
        }
        keys[waiting] = key;
        values[waiting++] = value;
        if (waiting == keys.length) {
            cleanup(out);
        }
    }

    /** Joins the records that wait. */
    @Override
    public void cleanup(Emitter<Object, Object> out) throws Exception {
        int[] places = right.findAll(keys, waiting);
        waiting = 0;
        for (int i = 0; i < places.length; i++) {
            try {
                join(keys[i], values[i], right.moveTo(places[i]), out);
            } catch (Exception | Error e) {
                host.failedAt(keys[i]);
                throw e;
            }
        }
    }

    private void join(Object ownKey, Object value, boolean found, Emitter<Object, Object> out) throws Exception {
        Object key = asShuffled.apply(ownKey);
        if (type.filters()) {
            if (found == (type == JoinType.SEMI)) {
                out.emit(key, value);
            }
            return;
        }
        if (!found && type.keepsLeft()) {
            out.emit(key, function.apply(value, null));
        }
        while (right.hasNext()) {
            Object partner = right.next();
            // The function may change the value, which further partners need as it was.
            out.emit(key, function.apply(right.hasNext() ? copyLeft.apply(value) : value, partner));
        }
    }
}
