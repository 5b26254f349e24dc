package io.rondo.examples.patterns;

import static io.rondo.api.Aggregates.deviation;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.min;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Finds minimum, maximum, mean and deviation of the response times of each page. */
public final class Summaries implements Program {
    record Visit(String page, int millis) {}

    record Summary(int min, int max, double mean, double deviation) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Visit.class))
                .groupBy(Visit::page)
                .aggregate(
                        min(Visit::millis),
                        max(Visit::millis),
                        mean(Visit::millis),
                        deviation(Visit::millis),
                        Summary::new)
                .map(of -> of.min() + "\t" + of.max() + "\t" + of.mean() + "\t" + of.deviation())
                .write(Text.table(args.get(1)));
    }
}
