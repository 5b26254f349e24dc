package io.rondo.tests.faults;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.jdbc.Jdbc;

/**
 * Counts words as {@link CountJob} does, and writes them to two directories and two tables:
 * {@code INPUT OUTPUT OUTPUT URL}. The second table follows a further shuffle, so the tasks that write the rest run
 * again if their map outputs are lost.
 */
public final class CountToTables implements Program {
    record Count(String word, long times) {}

    @Override
    public void define(Plan plan, Args args) {
        Jdbc database = Jdbc.database(args.get(3));
        var counts = plan.read(Text.lines(args.get(0)))
                .map(CountJob.Words.class)
                .reduce(CountJob.Sums.class)
                .write(Text.table(args.get(1)))
                .write(Text.table(args.get(2)))
                .map((word, times, out) -> out.emit(word, new Count(word, times)), String.class, Count.class);
        counts.filter(count -> count.word().hashCode() % 2 == 0).write(database.table("even", Count.class));
        counts.filter(count -> count.word().hashCode() % 2 != 0)
                .fold((only, none) -> only)
                .write(database.table("odd", Count.class));
    }
}
