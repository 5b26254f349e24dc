package io.rondo.tests.jdbc;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.jdbc.Jdbc;

/** Adds up the amounts of each country in a table. */
public final class ReadTable implements Program {
    record Sale(String country, long amount) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Jdbc.database(args.get(0)).rows("sales", "id", Sale.class))
                .groupBy(Sale::country)
                .aggregate(sum(Sale::amount))
                .write(Text.table(args.get(1)));
    }
}
