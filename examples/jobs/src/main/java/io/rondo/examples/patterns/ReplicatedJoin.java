package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Lookup;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.formats.Csv;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/**
 * Adds the user's country to each visit, without shuffling the visits. It shows both ways to give every task a table:
 *
 * <ul>
 *   <li>The users are an input of the job, so they become a {@link Lookup}.
 *   <li>The countries' names are an optional side file, so they become a {@linkplain TaskContext#shared shared object}. Give lines
 *       such as {@code NL=Netherlands} with {@code --files names.properties -D country-names=names.properties}.
 * </ul>
 *
 * <p>Its arguments are a CSV file with the columns {@code user} and {@code page}, one with {@code name} and {@code country}, and the output.
 */
public final class ReplicatedJoin implements Program {
    record Visit(String user, String page) {}

    record User(String name, String country) {}

    @Override
    public void define(Plan plan, Args args) {
        var users =
                plan.read(Csv.rows(args.get(1), User.class)).keyBy(User::name).lookup();
        plan.read(Csv.rows(args.get(0), Visit.class)).map(new AddCountry(users)).write(Text.table(args.get(2)));
    }

    /** It has no {@code setup} and no field that changes, so it is stateless without a declaration. */
    record AddCountry(Lookup<String, User> users) implements Mapper<Long, Visit, String, String> {
        @Override
        public void map(Long position, Visit visit, Emitter<String, String> out) throws Exception {
            TaskContext task = TaskContext.current();
            User user = users.get(visit.user());
            if (user == null) {
                task.counter("visits", "of unknown users").add(1);
                return;
            }
            Map<String, String> names = task.shared("country names", ReplicatedJoin::readCountryNames);
            out.emit(visit.user(), visit.page() + "\t" + names.getOrDefault(user.country(), user.country()));
        }
    }

    private static Map<String, String> readCountryNames(TaskContext task) throws IOException {
        Map<String, String> names = new HashMap<>();
        String file = task.settings().get("country-names");
        if (file != null) {
            try (var text = Files.newBufferedReader(task.file(file))) {
                Properties lines = new Properties();
                lines.load(text);
                for (String code : lines.stringPropertyNames()) {
                    names.put(code, lines.getProperty(code));
                }
            }
        }
        return names;
    }
}
