package io.rondo.examples;

import io.rondo.api.Args;
import io.rondo.api.KeyValue;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;

/**
 * Joins customers ({@code id TAB name}) with their orders ({@code id TAB order}), and writes {@code name TAB order}.
 * The engine chooses how; {@link ReduceSideJoin} does the same with mappers and a reducer.
 */
public final class Join implements Program {
    @Override
    public void define(Plan plan, Args args) {
        var customers = plan.read(KeyValue.text(args.get(0)));
        var orders = plan.read(KeyValue.text(args.get(1)));
        customers.join(orders, (name, order) -> name + '\t' + order).write(Text.values(args.get(2)));
    }
}
