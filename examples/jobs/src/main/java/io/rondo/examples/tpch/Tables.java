package io.rondo.examples.tpch;

import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import io.rondo.formats.csv.CsvOptions;

/** The tables in a directory. Each call of a method reads its table anew. */
record Tables(Plan plan, String directory, boolean csv) {
    private static final CsvOptions PIPES = CsvOptions.DEFAULT.withDelimiter('|');

    Dataset<Long, Region> regions() {
        return read("region", Region.class);
    }

    Dataset<Long, Nation> nations() {
        return read("nation", Nation.class);
    }

    Dataset<Long, Supplier> suppliers() {
        return read("supplier", Supplier.class);
    }

    Dataset<Long, Customer> customers() {
        return read("customer", Customer.class);
    }

    Dataset<Long, Part> parts() {
        return read("part", Part.class);
    }

    Dataset<Long, Supply> supplies() {
        return read("partsupp", Supply.class);
    }

    Dataset<Long, Order> orders() {
        return read("orders", Order.class);
    }

    Dataset<Long, LineItem> lineItems() {
        return read("lineitem", LineItem.class);
    }

    Dataset<Long, Nation> nationsOf(String region) {
        return nations().semiJoin(regions().filter(r -> r.name().equals(region)), Nation::region, Region::key);
    }

    Dataset<Long, Supplier> suppliersOf(String nation) {
        return suppliers().semiJoin(nations().filter(n -> n.name().equals(nation)), Supplier::nation, Nation::key);
    }

    <R extends Record> Dataset<Long, R> read(String table, Class<R> type) {
        String path = directory + "/" + table;
        // A glob finds the directory or the file: define must not look for itself, since each task calls it again.
        return plan.read(csv ? Csv.rows(path + ".tbl", type, PIPES) : Parquet.rows(path + "{,.parquet}", type));
    }
}
