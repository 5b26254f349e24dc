package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;
import java.util.ArrayList;
import java.util.List;

/** Finds the median response time of each page; of two middle ones it takes the larger. */
public final class Medians implements Program {
    record Visit(String page, int millis) {}

    @Override
    public void define(Plan plan, Args args) {
        var pages = plan.read(Csv.rows(args.get(0), Visit.class)).groupBy(Visit::page);
        pages.sortedBy(Visit::millis).mapGroups(Medians::median).write(Text.table(args.get(1)));
    }

    private static int median(Iterable<Visit> visits) {
        List<Visit> all = new ArrayList<>();
        visits.forEach(all::add);
        return all.get(all.size() / 2).millis();
    }
}
