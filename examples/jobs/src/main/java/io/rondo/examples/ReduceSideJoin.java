package io.rondo.examples;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.KeyValue;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.Text;

/**
 * A reduce-side join of customers ({@code id TAB name}) and their orders ({@code id TAB order}). The customer sorts
 * before its orders, so the reducer keeps one name and streams the orders.
 */
public final class ReduceSideJoin implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(KeyValue.text(args.get(0)))
                .map(Customers.class)
                .union(plan.read(KeyValue.text(args.get(1))).map(Orders.class))
                .groupBy("customer")
                .reduce(Joined.class)
                .write(Text.table(args.get(2)));
    }

    /** A customer's id and the input of the row: {@code CUSTOMER} or {@code ORDER}. */
    record Side(String customer, int side) {}

    private static final int CUSTOMER = 0;
    private static final int ORDER = 1;

    /** Reads customers. */
    static final class Customers implements Mapper<String, String, Side, String> {
        @Override
        public void map(String id, String name, Emitter<Side, String> out) {
            out.emit(new Side(id, CUSTOMER), "c" + name);
        }
    }

    /** Reads orders. */
    static final class Orders implements Mapper<String, String, Side, String> {
        @Override
        public void map(String id, String order, Emitter<Side, String> out) {
            out.emit(new Side(id, ORDER), "o" + order);
        }
    }

    /** Writes {@code name TAB order} for each order of a known customer. */
    static final class Joined implements Reducer<Side, String, String, String> {
        @Override
        public void reduce(Side first, Iterable<String> rows, Emitter<String, String> out) {
            String name = null;
            for (String row : rows) {
                if (row.charAt(0) == 'c') {
                    name = row.substring(1);
                } else if (name != null) {
                    out.emit(name, row.substring(1));
                }
            }
        }
    }
}
