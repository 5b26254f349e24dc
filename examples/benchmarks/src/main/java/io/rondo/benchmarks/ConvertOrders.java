package io.rondo.benchmarks;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import java.time.LocalDate;

/** Converts a CSV file to Parquet, with the types that {@code bin/copy} finds for it: {@code INPUT OUTPUT}. */
public final class ConvertOrders implements Program {
    record Order(long id, long customer, LocalDate day, double amount, String note) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Order.class)).write(Parquet.rows(args.get(1)));
    }
}
