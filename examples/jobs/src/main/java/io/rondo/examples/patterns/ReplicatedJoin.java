package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Adds the user's country to each visit, from a table that each task has. */
public final class ReplicatedJoin implements Program {
    record Visit(String user, String page) {}

    record User(String name, String country) {}

    @Override
    public void define(Plan plan, Args args) {
        var users =
                plan.read(Csv.rows(args.get(1), User.class)).keyBy(User::name).lookup();
        plan.read(Csv.rows(args.get(0), Visit.class))
                .keyBy(Visit::user)
                .filter(visit -> users.get(visit.user()) != null)
                .map(visit -> visit.page() + "\t" + users.get(visit.user()).country())
                .write(Text.table(args.get(2)));
    }
}
