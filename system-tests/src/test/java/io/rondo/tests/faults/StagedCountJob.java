package io.rondo.tests.faults;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;

/**
 * Counts words as {@link CountJob} does, but twice: {@code INPUT OUTPUT...}. The first counts go to the first half of
 * the outputs, and on into a join, a second shuffle and a total order, which goes to the second half. The word "fail"
 * fails the last stage.
 */
public final class StagedCountJob implements Program {
    /** Counts the records that leave the join: one for each word of the input. */
    static final String JOINED = "words.joined";

    @Override
    public void define(Plan plan, Args args) {
        Dataset<String, Long> counts = words(plan, args).fold(Long::sum);
        Dataset<String, Long> again = words(plan, args)
                .join(counts, (one, count) -> count)
                .map(Joined.class)
                .fold(Math::max)
                .sorted()
                .mapWithKey(StagedCountJob::checked);
        for (int i = 1; i < args.size(); i++) {
            (i <= args.size() / 2 ? counts : again).write(Text.table(args.get(i)));
        }
    }

    private static Dataset<String, Long> words(Plan plan, Args args) {
        return plan.read(Text.lines(args.get(0))).map(CountJob.Words.class);
    }

    private static Long checked(String word, Long count) {
        if (word.equals("fail")) {
            throw new IllegalStateException("as asked");
        }
        return count;
    }

    static final class Joined implements Mapper<String, Long, String, Long> {
        private Counter joined;

        @Override
        public void setup(TaskContext context) {
            joined = context.counter("words", "joined");
        }

        @Override
        public void map(String word, Long count, Emitter<String, Long> out) {
            joined.add(1);
            out.emit(word, count);
        }
    }
}
