package io.rondo.examples.patterns;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Avro;

/** Adds up the response times of each page in Avro files. */
public final class SumAvroRows implements Program {
    record Visit(String page, int millis) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Avro.rows(args.get(0), Visit.class))
                .groupBy(Visit::page)
                .aggregate(sum(Visit::millis))
                .write(Text.table(args.get(1)));
    }
}
