package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Lists each user once. */
public final class DistinctUsers implements Program {
    record Visit(String user) {}

    @Override
    public void define(Plan plan, Args args) {
        var users = plan.read(Csv.rows(args.get(0), Visit.class)).map(Visit::user);
        users.distinct().write(Text.values(args.get(1)));
    }
}
