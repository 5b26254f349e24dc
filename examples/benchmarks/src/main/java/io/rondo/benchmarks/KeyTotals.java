package io.rondo.benchmarks;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;

/** Sums amounts by a key of text, and joins each row with its key's sum. The result does not show the keys. */
public final class KeyTotals implements Program {
    record Row(String key, long amount) {}

    record Share(long amount, long total) {}

    @Override
    public void define(Plan plan, Args args) {
        var rows = plan.read(Csv.rows(args.get(0), Row.class));
        var totals = rows.groupBy(Row::key).aggregate(sum(Row::amount));
        rows.keyBy(Row::key)
                .join(totals, (row, total) -> new Share(row.amount(), total))
                .groupBy(Share::amount)
                .aggregate(sum(Share::total))
                .mapWithKey(Share::new)
                .write(Csv.rows(args.get(1)));
    }
}
