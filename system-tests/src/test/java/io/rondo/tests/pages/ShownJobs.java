package io.rondo.tests.pages;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** The programs whose pages are looked at. Each takes its output as the first argument. */
final class ShownJobs {
    static final String MARKUP = "<img src=x onerror=alert(1)>";

    private ShownJobs() {}

    /** Stands for costly user code, without taking a processor from the browser. */
    private static void work(long millis) {
        LockSupport.parkNanos(millis * 1_000_000);
    }

    /** Most orders belong to one customer. */
    static final class Skewed implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.name("Orders by customer")
                    .speculation(false)
                    .read(Range.of(1_200, 12))
                    .map(Orders.class)
                    .reducers(8)
                    .reduce(Totals.class)
                    .groupBy((Long total) -> total % 10)
                    .reducers(2)
                    .count()
                    .write(Text.table(args.get(0)));
        }
    }

    static final class Orders implements Mapper<Long, Void, Long, Long> {
        @Override
        public void map(Long order, Void none, Emitter<Long, Long> out) {
            work(3);
            out.emit(order % 3 == 0 ? order : 1, order);
        }
    }

    static final class Totals implements Reducer<Long, Long, Long, Long> {
        @Override
        public void reduce(Long customer, Iterable<Long> orders, Emitter<Long, Long> out) {
            long total = 0;
            for (long order : orders) {
                work(5);
                total += order;
            }
            out.emit(customer, total);
        }
    }

    static final class Failing implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.name(args.get(2))
                    .read(Text.lines(args.get(1)))
                    .map(Prices.class)
                    .write(Text.table(args.get(0)));
        }
    }

    static final class Prices implements Mapper<Long, String, Long, Long> {
        @Override
        public void map(Long offset, String line, Emitter<Long, Long> out) {
            System.out.println("parsing " + line);
            out.emit(offset, Long.parseLong(line));
        }
    }

    /** Counts one input in four ways, and joins the counts. */
    static final class Branching implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var numbers = plan.read(Range.of(100, 1)).map(Ones.class);
            var joined = numbers.fold(Long::sum);
            for (long divisor : new long[] {2, 3, 5}) {
                var counts = numbers.groupBy((Long one) -> one % divisor).count();
                joined = joined.keyBy((Long sum) -> sum).join(counts, Long::sum);
            }
            joined.write(Text.table(args.get(0)));
        }
    }

    /** Has as many maps as its second argument says. */
    static final class Wide implements Program {
        @Override
        public void define(Plan plan, Args args) {
            int tasks = Integer.parseInt(args.get(1));
            plan.name("Parameter sweep")
                    .read(Range.of(tasks, tasks))
                    .map(Ones.class)
                    .reducers(1)
                    .fold(Long::sum)
                    .write(Text.table(args.get(0)));
        }
    }

    static final class Ones implements Mapper<Long, Void, Long, Long> {
        @Override
        public void map(Long number, Void none, Emitter<Long, Long> out) {
            out.emit(number % 10, 1L);
        }
    }

    /** One attempt fails, one hangs until it is overtaken, and the reduces wait for the file of the setting "gate". */
    static final class Eventful implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.name("Daily sessions")
                    .read(Range.of(18, 18))
                    .map(Troubles.class)
                    .reducers(3)
                    .reduce(Gated.class)
                    .write(Text.table(args.get(0)));
        }
    }

    static final class Stuck implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(7, 1))
                    .map(Troubles.class)
                    .reducers(1)
                    .reduce(Gated.class)
                    .write(Text.table(args.get(0)));
        }
    }

    static final class Troubles implements Mapper<Long, Void, Long, Long> {
        @Override
        public void setup(TaskContext context) throws IOException {
            work(400 + context.task() % 4 * 100L);
            if (context.attempt().equals("map-00007-0")) {
                throw new IOException("Connection reset");
            }
            while (context.attempt().equals("map-00002-0")) {
                context.progress();
                work(20);
            }
        }

        @Override
        public void map(Long number, Void none, Emitter<Long, Long> out) {
            out.emit(number, number);
        }
    }

    static final class Gated implements Reducer<Long, Long, Long, Long> {
        @Override
        public void setup(TaskContext context) {
            while (!Files.exists(Path.of(context.settings().get("gate")))) {
                context.progress();
                work(20);
            }
        }

        @Override
        public void reduce(Long key, Iterable<Long> values, Emitter<Long, Long> out) {
            out.emit(key, key);
        }
    }
}
