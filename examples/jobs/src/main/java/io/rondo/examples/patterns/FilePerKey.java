package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;

/** Writes the response times of each page to a directory of its own. Grouping first leaves one file in each. */
public final class FilePerKey implements Program {
    record Visit(String page, int millis) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Visit.class))
                .groupBy(Visit::page)
                .records()
                .write(Json.rows(args.get(1)), visit -> "page=" + visit.page());
    }
}
