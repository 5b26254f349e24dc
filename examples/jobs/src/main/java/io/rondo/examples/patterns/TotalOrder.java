package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;

/** Sorts lines, from the first part file to the last. */
public final class TotalOrder implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(Text.lines(args.get(0))).sortedBy(line -> line).write(Text.values(args.get(1)));
    }
}
