package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import java.util.Set;
import java.util.TreeSet;

/** Makes one JSON document of each user and the pages that the user has visited. */
public final class Hierarchy implements Program {
    record Visit(String user, String page) {}

    record User(String name, String country) {}

    record Profile(User user, Set<String> pages) {}

    @Override
    public void define(Plan plan, Args args) {
        var visits = plan.read(Csv.rows(args.get(0), Visit.class)).keyBy(Visit::user);
        plan.read(Csv.rows(args.get(1), User.class))
                .keyBy(User::name)
                .cogroup(visits, Hierarchy::profile)
                .filter(profile -> profile.user() != null)
                .write(Json.rows(args.get(2)));
    }

    private static Profile profile(Iterable<User> users, Iterable<Visit> visits) {
        Set<String> pages = new TreeSet<>();
        visits.forEach(visit -> pages.add(visit.page()));
        return new Profile(users.iterator().hasNext() ? users.iterator().next() : null, pages);
    }
}
