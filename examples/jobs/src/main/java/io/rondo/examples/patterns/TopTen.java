package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Lists the ten slowest visits, the slowest first. */
public final class TopTen implements Program {
    record Visit(String page, int millis) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Visit.class))
                .top(10, Visit::millis)
                .keyBy(Visit::page)
                .map(Visit::millis)
                .write(Text.table(args.get(1)));
    }
}
