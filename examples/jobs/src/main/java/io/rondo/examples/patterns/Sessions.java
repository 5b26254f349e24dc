package io.rondo.examples.patterns;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.min;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;
import java.time.Duration;
import java.time.LocalDateTime;

/** Cuts each user's visits where half an hour lies between two, and lists start and size of each session. */
public final class Sessions implements Program {
    record Visit(String user, LocalDateTime time) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Visit.class))
                .groupBy(Visit::user)
                .sortedBy(Visit::time)
                .splitWhen(
                        (one, next) -> Duration.between(one.time(), next.time()).toMinutes() >= 30)
                .aggregate(min(Visit::time), count(), (start, visits) -> start + "\t" + visits)
                .write(Text.table(args.get(1)));
    }
}
