package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Range;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.client.Jobs;
import io.rondo.client.Workflow;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;

/**
 * Counts numbers under the text of the side file {@code label}, in an executor that must have the operators' flags. It
 * leaves the file {@code returned} in its first argument once the main thread has ended, which an exit would not wait for.
 * The second argument has the samples for {@link EveryFormat}.
 */
final class Guest implements Workflow {
    @Override
    public void run(Jobs jobs, Args args) throws Exception {
        String directory = args.get(0);
        jobs.run(plan -> plan.read(Range.of(100, 2))
                .mapWithKey((number, nothing) -> number)
                .groupBy(number -> "all")
                .reduce(new Count())
                .write(Text.table(directory + "/out")));
        EveryFormat.run(jobs, directory, args.get(1));
        Thread main = Thread.currentThread();
        Thread waiting = new Thread(new FutureTask<>(() -> {
            main.join();
            return Files.createFile(Path.of(directory, "returned"));
        }));
        waiting.setContextClassLoader(null); // closing a job's loader interrupts its threads
        waiting.start();
    }

    private static final class Count implements Reducer<String, Long, String, Long> {
        private TaskContext context;

        @Override
        public void setup(TaskContext given) {
            context = given;
            String flags =
                    ManagementFactory.getRuntimeMXBean().getInputArguments().toString();
            if (!flags.contains("dontinline,io.rondo.engine") || !flags.contains("TieredStopAtLevel")) {
                throw new IllegalStateException("the executor lacks Rondo's flags or the user's: " + flags);
            }
        }

        @Override
        public void reduce(String key, Iterable<Long> numbers, Emitter<String, Long> out) throws Exception {
            long count = 0;
            for (var each = numbers.iterator(); each.hasNext(); each.next()) {
                count++;
            }
            out.emit(Files.readString(context.file("label")), count);
        }
    }
}
