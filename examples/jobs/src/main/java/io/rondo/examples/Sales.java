package io.rondo.examples;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;

/** Joins orders with their customers, keeps all sales as Parquet, and ranks those of each country, in one job. */
public final class Sales implements Program {
    record Order(long customer, double amount) {}

    record Customer(long id, String name, String country) {}

    record Sale(String country, String name, double amount) {
        Sale(Order order, Customer customer) {
            this(customer.country(), customer.name(), order.amount());
        }
    }

    @Override
    public void define(Plan plan, Args args) {
        var orders = plan.read(Csv.rows(args.get(0), Order.class));
        var customers = plan.read(Csv.rows(args.get(1), Customer.class));
        var sales = orders.keyBy(Order::customer).join(customers.keyBy(Customer::id), Sale::new);
        sales.write(Parquet.rows(args.get(2)));
        sales.groupBy(Sale::country).top(10, Sale::amount).write(Csv.rows(args.get(3)));
    }
}
