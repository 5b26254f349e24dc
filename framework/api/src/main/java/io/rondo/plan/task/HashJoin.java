package io.rondo.plan.task;

import io.rondo.api.Emitter;
import io.rondo.api.Function2;
import io.rondo.api.Mapper;
import io.rondo.plan.codec.Copies;
import io.rondo.plan.graph.Action;
import io.rondo.plan.shuffle.BroadcastTable;
import java.util.function.UnaryOperator;

/** Joins each record of the left side with its partners in a table of the whole right side. */
final class HashJoin implements Mapper<Object, Object, Object, Object> {
    private final Function2<Object, Object, Object> function;
    private final boolean keepsLeft;
    private final UnaryOperator<Object> copyLeft;
    private final BroadcastTable.Reader right;

    HashJoin(Action.Join join, BroadcastTable table) {
        this.function = join.function();
        this.keepsLeft = join.type().keepsLeft();
        this.copyLeft = Copies.of(join.leftType());
        this.right = table.reader(join.right().keys(), join.right().values());
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
        if (!right.find(key) && keepsLeft) {
            out.emit(key, function.apply(value, null));
        }
        while (right.hasNext()) {
            Object partner = right.next();
            // The function may change the value, which further partners need as it was.
            out.emit(key, function.apply(right.hasNext() ? copyLeft.apply(value) : value, partner));
        }
    }
}
