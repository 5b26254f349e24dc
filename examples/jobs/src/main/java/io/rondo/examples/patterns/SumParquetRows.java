package io.rondo.examples.patterns;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Parquet;

/** Adds up the response times of each page in Parquet files. */
public final class SumParquetRows implements Program {
    record Visit(String page, int millis) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Parquet.rows(args.get(0), Visit.class))
                .groupBy(Visit::page)
                .aggregate(sum(Visit::millis))
                .write(Text.table(args.get(1)));
    }
}
