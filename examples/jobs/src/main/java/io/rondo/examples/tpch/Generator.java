package io.rondo.examples.tpch;

import io.rondo.api.Dataset;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Range;
import io.rondo.formats.Parquet;
import io.trino.tpch.CustomerGenerator;
import io.trino.tpch.LineItemGenerator;
import io.trino.tpch.NationGenerator;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.PartGenerator;
import io.trino.tpch.PartSupplierGenerator;
import io.trino.tpch.RegionGenerator;
import io.trino.tpch.SupplierGenerator;
import java.time.LocalDate;
import java.util.function.Function;

/**
 * Writes the eight tables as Parquet, with the rows of the benchmark's own dbgen. Each task makes a part of a table.
 * Comments are cut from a text of 300 MiB, which a process makes once and keeps in its heap.
 */
record Generator(Plan plan, double scale, String directory, boolean decimals) {
    static final double SMALLEST_SCALE = 0.001;
    static final int LARGEST_SCALE = 100_000;
    private static final int ROWS_PER_TASK = 2_000_000;

    /** Makes the rows of one part of a table. Parts count from 1. */
    private interface Rows<E> {
        Iterable<E> of(int part, int parts);
    }

    void writeTables() {
        write("region", regions());
        write("nation", nations());
        write("supplier", decimals ? suppliers().map(Decimals.ExactSupplier::new) : suppliers());
        write("customer", decimals ? customers().map(Decimals.ExactCustomer::new) : customers());
        write("part", decimals ? parts().map(Decimals.ExactPart::new) : parts());
        write("partsupp", decimals ? supplies().map(Decimals.ExactSupply::new) : supplies());
        write("orders", decimals ? orders().map(Decimals.ExactOrder::new) : orders());
        write("lineitem", decimals ? lineItems().map(Decimals.ExactLineItem::new) : lineItems());
    }

    private void write(String table, Dataset<Long, ? extends Record> rows) {
        rows.write(Parquet.rows(directory + "/" + table));
    }

    private Dataset<Long, Region> regions() {
        return generate(
                Region.class,
                1,
                (part, parts) -> new RegionGenerator(),
                row -> new Region(row.getRegionKey(), row.getName(), row.getComment()));
    }

    private Dataset<Long, Nation> nations() {
        return generate(
                Nation.class,
                1,
                (part, parts) -> new NationGenerator(),
                row -> new Nation(row.getNationKey(), row.getName(), row.getRegionKey(), row.getComment()));
    }

    private Dataset<Long, Supplier> suppliers() {
        return generate(
                Supplier.class,
                tasksFor(10_000),
                (part, parts) -> new SupplierGenerator(scale, part, parts),
                row -> new Supplier(
                        row.getSupplierKey(),
                        row.getName(),
                        row.getAddress(),
                        row.getNationKey(),
                        row.getPhone(),
                        row.getAccountBalance(),
                        row.getComment()));
    }

    private Dataset<Long, Customer> customers() {
        return generate(
                Customer.class,
                tasksFor(150_000),
                (part, parts) -> new CustomerGenerator(scale, part, parts),
                row -> new Customer(
                        row.getCustomerKey(),
                        row.getName(),
                        row.getAddress(),
                        row.getNationKey(),
                        row.getPhone(),
                        row.getAccountBalance(),
                        row.getMarketSegment(),
                        row.getComment()));
    }

    private Dataset<Long, Part> parts() {
        return generate(
                Part.class,
                tasksFor(200_000),
                (part, parts) -> new PartGenerator(scale, part, parts),
                row -> new Part(
                        row.getPartKey(),
                        row.getName(),
                        row.getManufacturer(),
                        row.getBrand(),
                        row.getType(),
                        row.getSize(),
                        row.getContainer(),
                        row.getRetailPrice(),
                        row.getComment()));
    }

    private Dataset<Long, Supply> supplies() {
        return generate(
                Supply.class,
                tasksFor(800_000),
                (part, parts) -> new PartSupplierGenerator(scale, part, parts),
                row -> new Supply(
                        row.getPartKey(),
                        row.getSupplierKey(),
                        row.getAvailableQuantity(),
                        row.getSupplyCost(),
                        row.getComment()));
    }

    private Dataset<Long, Order> orders() {
        return generate(
                Order.class,
                tasksFor(1_500_000),
                (part, parts) -> new OrderGenerator(scale, part, parts),
                row -> new Order(
                        row.getOrderKey(),
                        row.getCustomerKey(),
                        String.valueOf(row.getOrderStatus()),
                        row.getTotalPrice(),
                        day(row.getOrderDate()),
                        row.getOrderPriority(),
                        row.getClerk(),
                        row.getShipPriority(),
                        row.getComment()));
    }

    private Dataset<Long, LineItem> lineItems() {
        return generate(
                LineItem.class,
                tasksFor(6_000_000),
                (part, parts) -> new LineItemGenerator(scale, part, parts),
                row -> new LineItem(
                        row.getOrderKey(),
                        row.getPartKey(),
                        row.getSupplierKey(),
                        row.getLineNumber(),
                        (double) row.getQuantity(),
                        row.getExtendedPrice(),
                        row.getDiscount(),
                        row.getTax(),
                        row.getReturnFlag(),
                        row.getStatus(),
                        day(row.getShipDate()),
                        day(row.getCommitDate()),
                        day(row.getReceiptDate()),
                        row.getShipInstructions(),
                        row.getShipMode(),
                        row.getComment()));
    }

    private int tasksFor(int rowsAtScale1) {
        return (int) Math.ceil(scale * rowsAtScale1 / ROWS_PER_TASK);
    }

    private <E, R> Dataset<Long, R> generate(Class<R> type, int tasks, Rows<E> rows, Function<E, R> toRecord) {
        Mapper<Long, Void, Long, R> mapper = (task, none, out) -> {
            for (E row : rows.of(task.intValue() + 1, tasks)) {
                out.emit(task, toRecord.apply(row));
            }
        };
        return plan.read(Range.of(tasks, tasks)).map(mapper, Long.class, type);
    }

    private static LocalDate day(int sinceEpoch) {
        return LocalDate.ofEpochDay(sinceEpoch);
    }
}
