package io.rondo.benchmarks;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import io.rondo.jdbc.Jdbc;
import java.math.BigDecimal;
import java.time.LocalDate;

/** Appends a CSV file to the table {@code orders}: {@code URL INPUT}. */
public final class LoadOrders implements Program {
    record Order(long id, int customer, LocalDate day, BigDecimal amount, String note) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(1), Order.class))
                .write(Jdbc.database(args.get(0)).table("orders", Order.class));
    }
}
