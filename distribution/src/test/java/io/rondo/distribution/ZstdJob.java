package io.rondo.distribution;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;

/** Writes a CSV file of orders as Parquet with zstd, which needs native code. */
public final class ZstdJob implements Program {
    record Order(long id, String city) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Order.class))
                .write(Parquet.rows(args.get(1)).compressed("zstd"));
    }
}
