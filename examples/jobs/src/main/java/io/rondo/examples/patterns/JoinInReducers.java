package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Adds the user's country to each visit. Reducers do it if both sides are above the broadcast limit. */
public final class JoinInReducers implements Program {
    record Visit(String user, String page) {}

    record User(String name, String country) {}

    @Override
    public void define(Plan plan, Args args) {
        var users = plan.read(Csv.rows(args.get(1), User.class)).keyBy(User::name);
        plan.read(Csv.rows(args.get(0), Visit.class))
                .keyBy(Visit::user)
                .join(users, (visit, user) -> visit.page() + "\t" + user.country())
                .write(Text.table(args.get(2)));
    }
}
