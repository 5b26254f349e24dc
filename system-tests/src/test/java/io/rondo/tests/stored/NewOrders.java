package io.rondo.tests.stored;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.jdbc.Jdbc;

/**
 * Takes two URLs and a position, and appends the new rows of the first database's table to that of the second.
 * {@code .ci/stored-data} compiles it against each release that has SQLite.
 */
public final class NewOrders implements Program {
    public record Order(long id, String item) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Jdbc.database(args.get(0)).incrementalRows("orders", "id", Order.class, args.get(2)))
                .write(Jdbc.database(args.get(1)).table("orders", Order.class));
    }
}
