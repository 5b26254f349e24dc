package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import java.util.Objects;
import java.util.SplittableRandom;

/** Keeps a tenth of the lines. Each line seeds its own lot, since one generator would begin anew in each task. */
public final class RandomSample implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(Text.lines(args.get(0)))
                .mapWithKey(
                        (offset, line) -> new SplittableRandom(offset + line.hashCode()).nextInt(10) == 0 ? line : null)
                .filter(Objects::nonNull)
                .write(Text.values(args.get(1)));
    }
}
