package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Two map tasks write an output and feed two shuffles. The first argument is a directory, in which each run of a map
 * task leaves a byte in {@code runs}. The outputs lie in the last argument. The
 * setting {@code trouble} says what one of the reducers does.
 */
final class Troubled implements Program {
    @Override
    public void define(Plan plan, Args args) {
        Path directory = Path.of(args.get(0));
        String outputs = args.get(args.size() - 1) + "/out";
        Counter seen = plan.counter("test", "seen");
        Dataset<Long, Long> numbers = plan.read(Range.of(100, 2)).mapWithKey((number, nothing) -> {
            seen.add(1);
            if (number % 50 == 0) {
                count(directory.resolve("runs"));
            }
            return number;
        });
        numbers.write(Text.table(outputs + "/numbers"));
        numbers.groupBy(number -> number % 2).count().write(Text.table(outputs + "/counts"));
        numbers.groupBy(number -> "sum").reduce(new Sum(directory)).write(Text.table(outputs + "/sum"));
    }

    private static long count(Path file) throws IOException {
        return Files.size(Files.write(file, new byte[1], StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    private static final class Sum implements Reducer<String, Long, String, Long> {
        private final Path directory;
        private TaskContext context;

        Sum(Path directory) {
            this.directory = directory;
        }

        @Override
        public void setup(TaskContext given) {
            context = given;
        }

        @Override
        public void reduce(String key, Iterable<Long> numbers, Emitter<String, Long> out) throws Exception {
            long sum = 0;
            for (long number : numbers) {
                sum += number;
            }
            context.counter("test", "sums").add(1);
            out.emit(Files.readString(context.file("a #label")), sum);
            List<String> troubles = List.of(context.settings().get("trouble").split(","));
            switch (troubles.get((int) count(directory.resolve("attempts")) - 1)) {
                case "throw" -> throw new IllegalStateException("as told");
                case "die" -> Runtime.getRuntime().halt(1);
                case "wait" -> new CountDownLatch(1).await();
                default -> {}
            }
        }
    }
}
