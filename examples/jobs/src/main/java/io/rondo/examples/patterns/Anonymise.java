package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;
import java.time.LocalDateTime;
import java.util.SplittableRandom;

/** Drops the user and the time of day of each visit, and shuffles the visits. */
public final class Anonymise implements Program {
    record Visit(String page, LocalDateTime time) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Visit.class))
                .sortedBy(visit -> new SplittableRandom(visit.toString().hashCode()).nextLong())
                .map(visit -> visit.time().toLocalDate() + "\t" + visit.page())
                .write(Text.values(args.get(1)));
    }
}
