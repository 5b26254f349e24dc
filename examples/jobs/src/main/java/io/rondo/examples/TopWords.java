package io.rondo.examples;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import java.util.regex.Pattern;

/** Counts words, and finds the ten most frequent: one job with two shuffles, whose two outputs appear together. */
public final class TopWords implements Program {
    @Override
    public void define(Plan plan, Args args) {
        var counts = plan.read(Text.lines(args.get(0)))
                .flatMap(Pattern.compile("\\s+")::split)
                .filter(word -> !word.isEmpty())
                .groupBy(word -> word)
                .count();
        counts.write(Text.table(args.get(1)));
        counts.top(10, count -> count).write(Text.table(args.get(2)));
    }
}
