package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Counts the visits of each page without a shuffle. The output stays empty, but a job must have one. */
public final class CountWithCounters implements Program {
    record Visit(String page) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Visit.class))
                .filter(visit -> {
                    plan.counter("pages", visit.page()).add(1);
                    return false;
                })
                .write(Text.values(args.get(1)));
    }
}
