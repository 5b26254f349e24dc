package jobs;

import io.rondo.api.*;
import io.rondo.api.codec.*;
import io.rondo.api.format.RangeRecords;
import io.rondo.api.plan.KeyHash;
import java.util.*;
import java.util.function.*;

/** Programs for release d0439ca that only run as binaries, since later releases have other names or rules. */
public final class Binaries {
    private Binaries() {}

    public static final class ChoicesInPlace implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.name("first").name("second").speculation(true).speculation(false);
            plan.read(Text.lines("no such input")).map(Programs.Words.class);
            Source<Long, String> lines = plan.read(Text.lines(args.get(0)));
            Shuffled<String, Long> counts = lines.map(Programs.Words.class)
                    .and(lines.map(Programs.Words.class))
                    .reducers(5);
            counts.fold(Long::sum);
            counts.write(Text.table(args.get(1)));
            counts.reducers(3);
            counts.sorted();
        }
    }

    public static final class SortedByOffset implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).sorted().write(Text.table(args.get(1)));
        }
    }

    public static final class MethodReferences implements Program {
        @Override
        public void define(Plan plan, Args args) {
            BiFunction<Long, Integer, Input<Long, Void>> range = Range::of;
            Function<Input<Long, Void>, Source<Long, Void>> read = plan::read;
            BiFunction<Mapped<Long, Long>, Combiner<Long>, Shuffled<Long, Long>> fold = Mapped::fold;
            Mapped<Long, Long> remainders =
                    read.apply(range.apply(100L, 3)).map((n, none, out) -> out.emit(n % 7, n), Long.class, Long.class);
            Shuffled<Long, Long> sums = fold.apply(remainders, Long::sum);
            OptionalInt.of(4).ifPresent(sums::reducers);
            List.of(Text.table(args.get(0))).forEach(sums::write);
        }
    }

    public static final class Once implements Reducer<String, Long, String, Long> {
        @Override
        public void reduce(String word, Iterable<Long> counts, Emitter<String, Long> out) {
            out.emit(word, 1L);
        }
    }

    /** Names its results after what the shuffle says of itself. */
    public static final class ReducerOfShuffle implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Shuffled<String, Long> words =
                    plan.read(Text.lines(args.get(0))).map(Programs.Words.class).reducers(2);
            boolean hadNone = words.reducer() == null;
            words.reduce(Once.class);
            String said =
                    hadNone + " " + words.reducer().get().getClass() + " " + words.keyType() + " " + words.valueType();
            words.reduce((String word, Iterable<Long> counts, Emitter<String, String> out) -> out.emit(word, said))
                    .write(Text.table(args.get(1)));
        }
    }

    public record Point(String name, int x) {}

    public static final class Coded implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Input<Long, Void> numbers =
                    new Input<>(List.of(), new RangeRecords(), Long.class, Void.class, Optional.of(new Range(20, 2)));
            Codec<Point> points = Codecs.value(Point.class);
            Mapper<Long, Void, Long, String> roundTrip = (n, none, out) -> {
                ByteOutput bytes = new ByteOutput(1);
                points.write(new Point("p" + numbers.range().get().records(), n.intValue()), bytes);
                out.emit(
                        n,
                        points.read(new ByteInput().reset(bytes.bytes, 0, bytes.position))
                                .toString());
            };
            plan.read(numbers)
                    .map(roundTrip, Long.class, String.class)
                    .partitionBy((n, parts) -> KeyHash.partition(new byte[] {n.byteValue()}, 0, 1, parts))
                    .write(Text.table(args.get(0)));
        }
    }

    public static final class InternalsInDefine implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.branches();
        }
    }

    public static final class InternalsInTask implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(1, 1))
                    .map(
                            (n, none, out) ->
                                    out.emit(n, io.rondo.api.local.Lent.of(n).value()),
                            Long.class,
                            Long.class)
                    .write(Text.table(args.get(0)));
        }
    }
}
