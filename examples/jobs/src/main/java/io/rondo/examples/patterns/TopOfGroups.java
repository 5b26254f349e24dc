package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Lists the three longest response times of each page. */
public final class TopOfGroups implements Program {
    record Visit(String page, int millis) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Visit.class))
                .groupBy(Visit::page)
                .top(3, Visit::millis)
                .map(Visit::millis)
                .write(Text.table(args.get(1)));
    }
}
