package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Keeps the lines in which a regular expression is found. */
public final class MatchingLines implements Program {
    @Override
    public void define(Plan plan, Args args) {
        Predicate<String> matches = Pattern.compile(args.get(2)).asPredicate();
        plan.read(Text.lines(args.get(0))).filter(matches::test).write(Text.values(args.get(1)));
    }
}
