package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Answers two questions in one pass: how often each page was visited, and which users there are. */
public final class MergedJobs implements Program {
    record Visit(String user, String page) {}

    @Override
    public void define(Plan plan, Args args) {
        var visits = plan.read(Csv.rows(args.get(0), Visit.class));
        visits.groupBy(Visit::page).count().write(Text.table(args.get(1)));
        visits.map(Visit::user).distinct().write(Text.values(args.get(2)));
    }
}
