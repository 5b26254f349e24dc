package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CancellationException;

/** Four map tasks share an object, which notes in a file when it is made and closed. With a third argument, one task runs, and fails as a call with a time limit does. */
final class Sharing implements Program {
    @Override
    public void define(Plan plan, Args args) {
        String events = args.get(1);
        boolean fails = args.size() > 2;
        plan.read(Range.of(40, fails ? 1 : 4))
                .mapWithKey((number, nothing) -> {
                    TaskContext.current().counter("test", "rows").add(1);
                    Model model = TaskContext.current().shared("model", task -> new Model(events));
                    if (fails) {
                        throw new CancellationException("the model has no answer");
                    }
                    return model.events().length();
                })
                .write(Text.table(args.get(0)));
    }

    record Model(String events) implements AutoCloseable {
        Model {
            note(events, "made");
        }

        @Override
        public void close() {
            note(events, "closed");
        }

        private static void note(String file, String event) {
            try {
                Files.writeString(Path.of(file), event + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
