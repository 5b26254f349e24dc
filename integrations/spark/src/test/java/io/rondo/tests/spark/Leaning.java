package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ServiceLoader;
import org.slf4j.LoggerFactory;

/** Writes what its task finds in its process. With the setting {@code fail}, the task logs two lines and fails. */
final class Leaning implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(Text.lines(args.get(0))).map(Look.class).write(Text.table(args.get(1)));
    }

    static final class Look implements Mapper<Long, String, String, String> {
        @Override
        public void map(Long offset, String line, Emitter<String, String> out) throws ClassNotFoundException {
            if (TaskContext.current().settings().containsKey("fail")) {
                System.out.println("printed " + line);
                LoggerFactory.getLogger("com.example.Look").warn("logged {}", line);
                throw new IllegalStateException("as told");
            }
            out.emit("charset", Charset.defaultCharset().name());
            out.emit("zone", ZoneId.systemDefault().getId());
            out.emit("shop", System.getProperty("shop"));
            // Spark has providers for its own copy of this class.
            ServiceLoader.load(Class.forName("com.fasterxml.jackson.databind.Module"))
                    .forEach(module -> {});
        }
    }
}
