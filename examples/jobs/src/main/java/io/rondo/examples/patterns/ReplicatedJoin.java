package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.formats.Csv;
import java.util.HashMap;
import java.util.Map;

/**
 * Adds the user's country to each visit, from a table that each process reads once and all its threads share. The tasks open the
 * file of users themselves, so on a cluster give its URI, such as {@code rondo:/users.csv}.
 */
public final class ReplicatedJoin implements Program {
    record Visit(String user, String page) {}

    record User(String name, String country) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Visit.class))
                .map(new AddCountry(args.get(1)))
                .write(Text.table(args.get(2)));
    }

    /** It has no {@code setup} and no field that changes, so it runs on all idle cores without a declaration. */
    record AddCountry(String users) implements Mapper<Long, Visit, String, String> {
        @Override
        public void map(Long position, Visit visit, Emitter<String, String> out) throws Exception {
            TaskContext task = TaskContext.current();
            Map<String, String> countries = task.shared("countries", this::readCountries);
            if (countries.containsKey(visit.user())) {
                out.emit(visit.user(), visit.page() + "\t" + countries.get(visit.user()));
            } else {
                task.counter("visits", "of unknown users").add(1);
            }
        }

        private Map<String, String> readCountries(TaskContext task) throws Exception {
            Map<String, String> countries = new HashMap<>();
            try (var rows = task.read(Csv.rows(users, User.class))) {
                while (rows.next()) {
                    countries.put(rows.value().name(), rows.value().country());
                }
            }
            return countries;
        }
    }
}
