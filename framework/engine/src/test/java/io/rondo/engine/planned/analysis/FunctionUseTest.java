package io.rondo.engine.planned.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Mapper;
import io.rondo.engine.data.bytecode.PlainRecordsTest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The components are called a to e, and "abcde" stands for all. No function here reads e. */
class FunctionUseTest {
    private static final String ALL = "abcde";
    private static final List<Object> KEPT = new ArrayList<>();

    interface Priced {
        double b();

        default double doubled() {
            return 2 * b();
        }
    }

    record Line(long a, double b, String c, int d, String e) implements Priced {
        double revenue() {
            return b * d;
        }

        Line self() {
            return this;
        }

        boolean precedes(Line other) {
            return a < other.d;
        }

        void keep() {
            KEPT.add(this);
        }
    }

    record Holder(Line line) {}

    record Summary(String name) {
        Summary(long weight, Line line) {
            this(line.c() + weight);
        }

        Summary(Line line) {
            this(line.a(), line);
        }
    }

    static class Rules {
        boolean open(Line line) {
            return line.a() > 0;
        }

        final boolean closed(Line line) {
            return line.d() > 0;
        }
    }

    static final class StrictRules extends Rules {
        @Override
        boolean open(Line line) {
            return super.open(line) && line.c() != null;
        }
    }

    private static String names(BitSet components) {
        return components.stream().mapToObj(i -> ALL.substring(i, i + 1)).collect(Collectors.joining());
    }

    private static String read(Function1<Line, ?> function) {
        return read(function, 0);
    }

    private static String read(Object function, int parameter) {
        return names(NeededComponents.readBy(function, parameter, Line.class));
    }

    private static double shifted(long one, double other, Line line) {
        return one + other + line.b();
    }

    private static <T> T same(T value) {
        return value;
    }

    private static Line even(Line line, int steps) {
        return steps == 0 ? line : odd(line, steps - line.d());
    }

    private static Line odd(Line line, int steps) {
        return even(line, steps - 1).a() > 0 ? even(line, 0) : null;
    }

    private static native int foreign(Line line);

    private boolean named(Line line) {
        return line.c() != null;
    }

    @Test
    void followsAccessorsFieldsAndTheRecordsMethods() {
        assertEquals("", read(line -> 1));
        assertEquals("c", read(Line::c));
        assertEquals("ad", read(line -> line.a + line.d));
        assertEquals("bc", read(line -> line.c().length() + "/" + line.b()));
        assertEquals("bd", read(Line::revenue));
        assertEquals("a", read(line -> line.self().self().a()));
        assertEquals("ad", read(line -> line.precedes(line)));
        assertEquals("b", read(Priced::b));
        assertEquals("b", read(Line::doubled));
    }

    private static long[] filled(Line line, int last) {
        if (last < 0) {
            return new long[3];
        }
        long[] values = filled(line, last - 1);
        values[last] = line.a();
        return values;
    }

    private static String outer(Line line, int steps) {
        return steps == 0 ? line.c() : inner(line, steps - 1).trim();
    }

    private static String inner(Line line, int steps) {
        outer(line, steps);
        return "";
    }

    @Test
    void aHandlerSeesTheLastAssignmentOfItsBlock() {
        assertEquals("ab", read(line -> {
            Line checked = new Line(1, 2, "", 3, "");
            try {
                Objects.checkIndex(line.a(), 10);
                checked = line;
            } catch (IndexOutOfBoundsException e) {
                return checked.b();
            }
            return checked.a();
        }));
    }

    @Test
    void aStoreIntoTheResultOfARecursiveCallIsNoEscape() {
        assertEquals("a", read(line -> filled(line, 2) != null));
    }

    /** The answer depends on where a cycle of calls is entered. */
    @Test
    void followsTheTargetOfAJumpFirst() {
        assertEquals("cd", read(line -> line.d() > 0 ? inner(line, 1) : outer(line, 1)));
        assertEquals(ALL, read(line -> line.d() > 0 ? outer(line, 1) : inner(line, 1)));
    }

    @Test
    void followsLocalsCastsAndTests() {
        Line other = new Line(1, 2, "", 3, "");

        assertEquals("d", read(line -> line == null ? 0 : line.d()));
        assertEquals("ac", read(line -> (line.a() > 0 ? other : line).c()));
        assertEquals("b", read(line -> Objects.requireNonNull(line, "a line").b()));
        assertEquals("b", read(line -> Objects.requireNonNullElse(line, other).b()));
        assertEquals("", read(Objects::nonNull));
        assertEquals("", read(line -> line.getClass().getName()));
        assertEquals("d", read((Function1<Object, ?>) any -> any instanceof Line line && line.d() > 0, 0));
        assertEquals("b", read((Function1<Object, ?>) any -> ((Priced) any).doubled(), 0));
    }

    @Test
    void followsLoopsAndHandlers() {
        Line other = new Line(1, 2, "", 3, "");

        assertEquals("a", read(line -> {
            Line first = other;
            Line second = other;
            long sum = 0;
            for (int i = 0; i < 3; i++) {
                sum += first.a(); // the record only from the third round on
                first = second;
                second = line;
            }
            return sum;
        }));
        assertEquals("cd", read(line -> {
            Line last = other;
            try {
                last = line;
                int number = Integer.parseInt(last.c());
                last = other;
                return number + last.e().length();
            } catch (NumberFormatException e) {
                return last.d();
            }
        }));
    }

    @Test
    void followsCallsThatCannotBeOverridden() {
        Rules rules = new Rules();
        StrictRules strict = new StrictRules();

        assertEquals("b", read(line -> shifted(1, 2, line)));
        assertEquals("c", read(line -> same(line).c()));
        assertEquals("acd", read(line -> even(line, 4).c()));
        assertEquals("cd", read(line -> named(line) && rules.closed(line)));
        assertEquals("ac", read(line -> !strict.open(line)));
        assertEquals("c", read(line -> new Summary(7, line)));
        assertEquals("ac", read(Summary::new));
        assertEquals("c", read(this::named));
    }

    @Test
    void oneReferenceMayBeBoundToObjectsOfSeveralClasses() {
        List<String> found = new ArrayList<>();
        for (Rules rules : List.of(new Rules(), new StrictRules())) {
            found.add(read(rules::open));
        }

        assertEquals(List.of("a", "ac"), found);
    }

    @Test
    void capturedArgumentsShiftTheParameters() {
        long low = KEPT.size();
        double high = low + 1.0;
        Line other = new Line(1, 2, "", 3, "");
        Function2<Line, Line, ?> both = (left, right) -> low + high + other.e() + left.a() + right.c() + named(right);
        Function2<Line, Line, ?> unbound = Line::precedes;

        assertEquals(
                List.of("a", "c", "a", "d"), List.of(read(both, 0), read(both, 1), read(unbound, 0), read(unbound, 1)));
        assertEquals(ALL, read(both, 2));
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void aRecordThatEscapesIsNeededWhole() {
        Line other = new Line(1, 2, "", 3, "");
        Rules rules = new Rules();
        Function1<Line, Long> captured = Line::a;
        List<Function1<Line, ?>> functions = List.of(
                line -> line,
                Line::self,
                line -> line.a() > 0 ? null : same(line),
                line -> even(line, 2),
                Line::toString,
                Line::hashCode,
                String::valueOf,
                Holder::new,
                Optional::of,
                KEPT::add,
                line -> "line " + line,
                line -> line.equals(other),
                line -> other.equals(line),
                line -> line == other,
                line -> new Line[] {line},
                line -> new Holder(line).line().a(),
                line -> (Supplier<Line>) () -> line,
                line -> (Supplier<String>) line::toString,
                line -> (Function1<Long, Long>) serializable -> line.a(),
                line -> Objects.requireNonNullElse(null, line).a(),
                line -> !rules.open(line),
                line -> captured.apply(line) + 1,
                FunctionUseTest::foreign,
                line -> {
                    line.keep();
                    return 1;
                });

        assertEquals(
                Collections.nCopies(functions.size(), ALL),
                functions.stream().map(FunctionUseTest::read).toList());
    }

    @Test
    void followsTheRecordIntoALambdaThatCapturesIt() {
        assertEquals("a", read(line -> (Supplier<Long>) line::a));
        assertEquals("ac", read(line -> Optional.ofNullable(line.c()).orElseGet(() -> "" + line.a())));
    }

    private static String readUnlessThrown(Function1<Line, ?> function) {
        return names(NeededComponents.readUnlessThrownBy(function, Line.class));
    }

    private static int positive(Line line) {
        if (line.a() < 0) {
            throw new IllegalStateException(String.format("negative: %s", line));
        }
        return line.d();
    }

    @Test
    void aMessageIsIgnoredOnlyIfItEndsACallThatCanBeRepeated() {
        assertEquals("ad", readUnlessThrown(FunctionUseTest::positive));
        assertEquals(
                "c",
                readUnlessThrown(
                        line -> Optional.ofNullable(line.c()).orElseThrow(() -> new IllegalStateException("" + line))));
        assertEquals(ALL, readUnlessThrown(line -> KEPT.add(positive(line))));
        assertEquals(ALL, readUnlessThrown(line -> {
            try {
                return positive(line);
            } catch (IllegalStateException e) {
                return e.getMessage();
            }
        }));
    }

    static class Measure implements Function1<Line, Double> {
        @Override
        public Double apply(Line line) {
            return line.a() + weight(line);
        }

        double weight(Line line) {
            return line.b();
        }
    }

    static class Count extends Measure {
        @Override
        double weight(Line line) {
            return line.d();
        }
    }

    static class Delegating extends Measure {
        Measure next;

        @Override
        public Double apply(Line line) {
            return (next == null ? this : next).weight(line);
        }
    }

    static class Names implements Mapper<Long, Line, String, Long> {
        @Override
        public void map(Long key, Line line, Emitter<String, Long> out) {
            out.emit(line.c(), key);
        }
    }

    static class Forwarding implements Mapper<Long, Line, Long, Line> {
        @Override
        public void map(Long key, Line line, Emitter<Long, Line> out) {
            out.emit(key, line);
        }
    }

    static class Remembering implements Mapper<Long, Line, Long, Long> {
        static Line first;
        Line last;

        @Override
        public void map(Long key, Line line, Emitter<Long, Long> out) {
            last = line;
        }
    }

    @Test
    void followsTheMethodsOfAFunctionsExactClass() {
        assertEquals("ab", read(new Measure()));
        assertEquals("ad", read(new Count()));
        assertEquals(ALL, read(new Delegating()));
        assertEquals("c", read(Names.class, 1));
        assertEquals("c", read(new Names(), 1));
        assertEquals(ALL, read(Forwarding.class, 1));
        assertEquals(ALL, read(Remembering.class, 1));
        assertEquals(ALL, read(line -> Remembering.first = line.a() > 0 ? line : null));
    }

    interface Guarded extends Function1<Line, Boolean> {
        boolean test(Line line);

        @Override
        default Boolean apply(Line line) {
            return line.c() != null && test(line);
        }
    }

    @Test
    void aLambdaWhoseCodeIsNotKnownNeedsAll() {
        Guarded guarded = line -> line.a() > 0;
        Mapper<Long, Line, Long, Long> notSerializable = (key, line, out) -> out.emit(key, line.a());

        assertEquals(ALL, read(guarded));
        assertEquals(ALL, read(notSerializable, 1));
    }

    @Test
    void aRecordThatIsNotPlainIsNeededWhole() {
        Function1<Object, ?> nothing = any -> 1;

        assertEquals("ab", names(NeededComponents.readBy(nothing, 0, PlainRecordsTest.Misleading.class)));
        assertEquals("a", names(NeededComponents.readBy(nothing, 0, String.class)));
    }
}
