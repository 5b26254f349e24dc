package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;

/** Pairs each line of one input with each line of another, by giving all the same key. */
public final class CartesianProduct implements Program {
    @Override
    public void define(Plan plan, Args args) {
        var right = plan.read(Text.lines(args.get(1))).keyBy(line -> 0);
        plan.read(Text.lines(args.get(0)))
                .keyBy(line -> 0)
                .join(right, (one, other) -> one + "\t" + other)
                .write(Text.values(args.get(2)));
    }
}
