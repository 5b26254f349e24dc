package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Writes response times below a second to one output, and the others to a second one. */
public final class Bins implements Program {
    record Visit(int millis) {}

    @Override
    public void define(Plan plan, Args args) {
        var times = plan.read(Csv.rows(args.get(0), Visit.class)).map(Visit::millis);
        times.filter(millis -> millis < 1000).write(Text.values(args.get(1)));
        times.filter(millis -> millis >= 1000).write(Text.values(args.get(2)));
    }
}
