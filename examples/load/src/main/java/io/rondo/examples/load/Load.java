package io.rondo.examples.load;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.RejectLimit;
import io.rondo.api.SaveMode;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.row.Decimal;
import io.rondo.jdbc.WriteMode;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;

/**
 * Appends the orders in new CSV files to an Iceberg table, adds them to each customer's totals in a database, and sets
 * bad rows aside. One decision commits all three and the list of files that were read, so a run that was killed is just
 * started again.
 */
public final class Load implements Program {
    record Order(
            long id,
            LocalDate day,
            String customer,
            @Decimal(precision = 12, scale = 2) BigDecimal amount) {
        /** A row that is refused here is set aside. One that only a table refuses would fail every run. */
        Order {
            if (day == null || customer == null || amount == null) {
                throw new IllegalArgumentException("an order needs a day, a customer and an amount");
            }
            BigDecimal digits = amount.stripTrailingZeros();
            if (digits.scale() > 2 || (long) digits.precision() - digits.scale() > 10) {
                throw new IllegalArgumentException(
                        "an amount has at most ten digits before the point and two after it");
            }
            if (customer.length() > 200 || customer.indexOf('\0') >= 0) {
                throw new IllegalArgumentException("a customer has at most 200 characters, and none is NUL");
            }
        }
    }

    record Total(
            String customer,
            long orders,
            @Decimal(precision = 15, scale = 2) BigDecimal amount) {}

    @Override
    public void define(Plan plan, Args args) {
        Places at = new Places(args);
        var newFiles = Csv.rows(at.input(), Order.class).incremental(at.position());
        var orders = plan.readWithRejects(newFiles, RejectLimit.NONE);

        orders.accepted()
                .write(at.catalog().table("shop.orders").append(Order.class).creatingTable("month(day)"));

        var number = count(Order::id);
        var amount = sum(Order::amount);
        var running = WriteMode.upsert("customer").adding("orders", "amount").creatingTable();
        orders.accepted()
                .groupBy(Order::customer)
                .aggregate(
                        List.of(number, amount), (customer, of) -> new Total(customer, of.get(number), of.get(amount)))
                .write(at.database().table("totals", Total.class, running));

        orders.rejects().write(Json.rows(at.rejects()).mode(SaveMode.APPEND));
    }
}
