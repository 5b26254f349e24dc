package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;

/** Joins rows of which three in four have one key, and writes their ids. */
public final class FrequentKey implements Program {
    static final int ROWS = 40_000;

    record Row(long id, long key) {}

    @Override
    public void define(Plan plan, Args args) {
        var keys = plan.read(Range.of(1000, 1)).mapWithKey((Long id, Void none) -> new Row(id, id));
        plan.read(Range.of(ROWS, 8))
                .mapWithKey((Long id, Void none) -> new Row(id, id % 4 == 0 ? id % 1000 : 7))
                .leftJoin(keys, Row::key, Row::key, (row, match) -> match == null ? -1 : row.id())
                .write(Text.values(args.get(0)));
    }
}
