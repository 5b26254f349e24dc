package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;

/** Counts how often each word occurs. */
public final class CountWords implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(Text.lines(args.get(0)))
                .flatMap(line -> line.split("\\s+"))
                .groupBy(word -> word)
                .count()
                .write(Text.table(args.get(1)));
    }
}
