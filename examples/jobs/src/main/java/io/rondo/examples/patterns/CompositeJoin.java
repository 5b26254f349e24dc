package io.rondo.examples.patterns;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.KeyValue;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import java.util.Arrays;
import java.util.Locale;

/**
 * Merges two tables that are partitioned and sorted alike, part by part and without a shuffle. Keys on the right are
 * unique.
 */
public final class CompositeJoin implements Program {
    @Override
    public void define(Plan plan, Args args) {
        String left = args.get(0);
        String right = args.get(1);
        int parts = (int) args.number(3);
        plan.read(Range.of(parts, parts))
                .mapWithKey((part, none) -> String.format(Locale.ROOT, "/part-r-%05d", part))
                .keyBy(name -> left + name)
                .map(name -> right + name)
                .map(Merge.class)
                .write(Text.table(args.get(2)));
    }

    static final class Merge implements Mapper<String, String, String, String> {
        private TaskContext context;

        @Override
        public void setup(TaskContext given) {
            context = given;
        }

        @Override
        public void map(String leftPart, String rightPart, Emitter<String, String> out) throws Exception {
            try (var left = context.read(KeyValue.text(leftPart));
                    var right = context.read(KeyValue.text(rightPart))) {
                for (boolean more = right.next(); more && left.next(); ) {
                    while (more && isBefore(right.key(), left.key())) {
                        more = right.next();
                    }
                    if (more && right.key().equals(left.key())) {
                        out.emit(left.key(), left.value() + "\t" + right.value());
                    }
                }
            }
        }

        /** Jobs sort text by its UTF-8, which String.compareTo does not. */
        private static boolean isBefore(String one, String other) {
            return Arrays.compareUnsigned(one.getBytes(UTF_8), other.getBytes(UTF_8)) < 0;
        }
    }
}
