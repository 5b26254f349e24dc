package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Two map tasks, whose records are costly until one of them runs on a lent thread. A counter has the tasks that got so far. */
final class Borrowing implements Program {
    private static final Set<String> BORROWERS = ConcurrentHashMap.newKeySet();

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Range.of(40_000, 2)).map(Costly.class).stateless().write(Text.table(args.get(0)));
    }

    static final class Costly implements Mapper<Long, Void, Long, Long> {
        private TaskContext context;

        @Override
        public void setup(TaskContext given) {
            context = given;
        }

        @Override
        public void map(Long number, Void nothing, Emitter<Long, Long> out) {
            if (Thread.currentThread().getName().startsWith("lent-core") && BORROWERS.add(context.attempt())) {
                context.counter("test", "borrowers").add(1);
            }
            long mixed = number;
            for (int round = BORROWERS.contains(context.attempt()) ? 0 : 500_000; round > 0; round--) {
                mixed = mixed * 31 + (mixed >>> 7);
            }
            out.emit(number, mixed);
        }
    }
}
