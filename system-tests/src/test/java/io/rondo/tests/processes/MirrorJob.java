package io.rondo.tests.processes;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.RejectLimit;
import io.rondo.api.SaveMode;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.Decimal;
import io.rondo.iceberg.Iceberg;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.postgres.Postgres;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;

/**
 * The daily job of {@link YearTest}: {@code URL ROOT LANDING narrow|wide}. It mirrors the table {@code customers}, and
 * appends the orders in new files. Its wide version has one more column of each.
 */
final class MirrorJob implements Program {
    static final String CATALOG = "lake";

    interface Narrow {
        record Customer(long id, String name, LocalDateTime changed, boolean deleted) {}

        record Order(
                long id,
                LocalDate day,
                @Decimal(precision = 12, scale = 2) BigDecimal amount) {}
    }

    /** The same records after their author has added a component. A recovery knows a sink by its record's name. */
    interface Wide {
        record Customer(
                long id,
                String name,
                LocalDateTime changed,
                boolean deleted,
                @Column(optional = true) String tier) {}

        record Order(
                long id,
                LocalDate day,
                @Decimal(precision = 12, scale = 2) BigDecimal amount,
                @Column(optional = true) String coupon) {}
    }

    @Override
    public void define(Plan plan, Args args) {
        if (args.get(3).equals("wide")) {
            mirror(plan, args, Wide.Customer.class, Wide.Order.class);
        } else {
            mirror(plan, args, Narrow.Customer.class, Narrow.Order.class);
        }
    }

    private static <C extends Record, O extends Record> void mirror(
            Plan plan, Args args, Class<C> customer, Class<O> order) {
        String root = args.get(1);
        Iceberg lake =
                Iceberg.jdbc(args.get(0), root + "/warehouse").name(CATALOG).password(() -> Postgres.PASSWORD);
        plan.read(Jdbc.database(args.get(0))
                        .password(() -> Postgres.PASSWORD)
                        .incrementalRows("customers", "changed", customer, root + "/position"))
                .write(lake.table("shop.customers")
                        .upsert(customer, "id")
                        .keepingNewer("changed")
                        .deletingMarked("deleted")
                        .addingColumns()
                        .creatingTable());
        var orders =
                plan.readWithRejects(Csv.rows(args.get(2), order).incremental(root + "/position"), RejectLimit.NONE);
        orders.accepted()
                .write(lake.table("shop.orders").append(order).addingColumns().creatingTable("month(day)"));
        orders.rejects().write(Json.rows(root + "/rejects").mode(SaveMode.APPEND));
    }
}
