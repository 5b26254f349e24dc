package io.rondo.engine.planned.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Aggregates;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.SortOrder;
import io.rondo.api.Text;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The components are called a to e, and "abcde" stands for all. */
class NeededComponentsTest {
    private static final String ALL = "abcde";

    interface Named {
        String c();
    }

    record Line(long a, double b, String c, int d, String e) implements Named {}

    record Checked(long a, String b) {
        Checked {
            b = b.trim();
        }
    }

    static class Names implements Mapper<Long, Line, String, Long> {
        @Override
        public void map(Long key, Line line, Emitter<String, Long> out) {
            out.emit(line.c(), key);
        }
    }

    private static Line parse(String text) {
        return new Line(0, 0, text, 0, text);
    }

    private static String names(BitSet components) {
        return components.stream().mapToObj(i -> ALL.substring(i, i + 1)).collect(Collectors.joining());
    }

    /** Step 1 leaves the lines. */
    private static JobPlan plan(Function<Dataset<Long, Line>, Dataset<?, ?>> steps) {
        return Plans.define(
                (plan, args) -> steps.apply(plan.read(Text.lines("in")).map(NeededComponentsTest::parse))
                        .write(Text.table("out")),
                List.of());
    }

    private static String needed(Function<Dataset<Long, Line>, Dataset<?, ?>> steps) {
        return names(NeededComponents.of(plan(steps)).after(1));
    }

    /** What the join of the lines with themselves needs of each side, both keyed by their first component. */
    private static List<String> sides(BiFunction<Dataset<Long, Line>, Dataset<Long, Line>, Dataset<?, ?>> steps) {
        JobPlan plan = plan(lines -> steps.apply(lines.keyBy(Line::a), lines.keyBy(Line::a)));
        int join = plan.steps().stream()
                .filter(step -> step.action() instanceof Action.Join)
                .findFirst()
                .orElseThrow()
                .id();
        NeededComponents needed = NeededComponents.of(plan);
        return List.of(names(needed.ofSide(join, 0)), names(needed.ofSide(join, 1)));
    }

    @Test
    void aStepThatReplacesTheValueNeedsWhatItsFunctionReads() {
        assertEquals("b", needed(lines -> lines.map(Line::b)));
        assertEquals("d", needed(lines -> lines.mapWithKey((key, line) -> key + line.d())));
        assertEquals("c", needed(lines -> lines.flatMap(line -> line.c().split(" "))));
        assertEquals("c", needed(lines -> lines.map(Names.class)));
        assertEquals("c", needed(lines -> lines.map(new Names(), String.class, Long.class)));
    }

    @Test
    void aStepThatPassesTheValueOnAlsoNeedsWhatLaterOnesRead() {
        NeededComponents needed = NeededComponents.of(plan(lines -> lines.filter(line -> line.a() > 0)
                .keyBy(Line::c)
                .map(line -> line.d() > 0 ? line : parse(""))
                .map(Line::b)));

        assertEquals(
                List.of("abcd", "bcd", "bd", "b"),
                List.of(1, 2, 3, 4).stream()
                        .map(step -> names(needed.after(step)))
                        .toList());
    }

    @Test
    void branchesAddUp() {
        assertEquals(
                "acd",
                needed(lines -> lines.filter(line -> line.a() > 0)
                        .union(lines.filter(line -> line.d() > 0))
                        .map(Line::c)));
    }

    @Test
    void aggregatesNeedWhatTheirFunctionsRead() {
        assertEquals("c", needed(lines -> lines.groupBy(Line::c).count()));
        assertEquals(
                "bcd",
                needed(lines -> lines.groupBy(Line::c)
                        .aggregate(Aggregates.max(Line::b), Aggregates.min(Line::d), (b, d) -> b + d)));
        assertEquals("b", needed(lines -> lines.aggregate(Aggregates.mean(line -> 2 * line.b()))));
        assertEquals(ALL, needed(lines -> lines.aggregate(Aggregates.countDistinct(line -> line))));
    }

    @Test
    void eachSideOfAJoinHasItsOwnNeeds() {
        assertEquals(List.of("c", "d"), sides((left, right) -> left.join(right, (one, other) -> one.c() + other.d())));
        assertEquals(
                List.of("b", ""),
                sides((left, right) -> left.leftJoin(right, (one, other) -> other == null ? one.b() : 0)));
        assertEquals(
                List.of("d", ""),
                sides((left, right) -> left.join(right, (one, other) -> one).map(Line::d)));
        assertEquals(
                List.of("c", "c"),
                sides((left, right) -> left.fullJoin(right, (one, other) -> one == null ? other : one)
                        .map(Line::c)));
        assertEquals(List.of(ALL, ALL), sides((left, right) -> left.cogroup(right, (ones, others) -> 1)));
    }

    record Both(Line left, Line right) {
        String name() {
            return right.c();
        }
    }

    @Test
    void aJoinIntoAPairNeedsWhatLaterStepsReadOfEachHalf() {
        assertEquals(
                List.of("b", "c"),
                sides((left, right) -> left.join(right, Both::new)
                        .groupBy(Both::name)
                        .aggregate(Aggregates.max(both -> both.left().b()))));
        assertEquals(
                List.of("c", ALL),
                sides((left, right) -> left.join(right, (one, other) -> new Both(other, one))
                        .filter(both -> both.name() != null)
                        .map(Both::left)));
        assertEquals(
                List.of(ALL, ALL),
                sides((left, right) -> left.join(right, Both::new).map(Both::toString)));
        assertEquals(List.of(ALL, ALL), sides((left, right) -> left.join(right, Both::new)));
    }

    @Test
    void semiAndAntiJoinsNeedOnlyTheKeysOfTheOtherSide() {
        assertEquals(
                "abd",
                needed(lines ->
                        lines.semiJoin(lines, Line::a, line -> (long) line.d()).map(Line::b)));
        assertEquals(
                "ace", needed(lines -> lines.antiJoin(lines, Line::c, Line::e).map(Line::a)));
    }

    @Test
    void sortsAndWindowsNeedWhatTheirFunctionsAndLaterStepsRead() {
        assertEquals("ab", needed(lines -> lines.sortedBy(Line::b).map(Line::a)));
        assertEquals(
                "abc",
                needed(lines ->
                        lines.orderBy(SortOrder.asc(Line::b).thenDesc(Line::c)).map(Line::a)));
        assertEquals(
                "abc",
                needed(lines ->
                        lines.groupBy(Line::c).sortedBy(Line::b).records().map(Line::a)));
        assertEquals(
                "bce",
                needed(lines -> lines.groupBy(Line::c)
                        .sortedBy(Line::b)
                        .lag(1, (line, before) -> before == null ? null : before.e())));
        assertEquals(
                "abc",
                needed(lines -> lines.groupBy(Line::c)
                        .sortedBy(Line::b)
                        .splitWhen((one, next) -> next.a() > 0)
                        .count()));
    }

    @Test
    void allOtherStepsNeedTheWholeValue() {
        List<Function<Dataset<Long, Line>, Dataset<?, ?>>> programs = List.of(
                lines -> lines.filter(line -> line.a() > 0),
                lines -> lines.keyBy(line -> line).map(Line::a),
                lines -> lines.flatMap(line -> new Line[] {line}).map(Line::a),
                lines -> lines.map(line -> (Named) line).map(Named::c),
                lines -> lines.distinct().map(Line::a),
                lines -> lines.groupBy(Line::c).fold((one, other) -> one).map(Line::a),
                lines -> lines.groupBy(Line::c).mapGroups(group -> 1));

        assertEquals(
                Collections.nCopies(programs.size(), ALL),
                programs.stream().map(NeededComponentsTest::needed).toList());
    }

    @Test
    void whatAConstructorReadsIsNeededAndAValueThatIsNoRecordIsWhole() {
        NeededComponents needed = NeededComponents.of(plan(lines ->
                lines.map(line -> new Checked(line.a(), "")).map(Checked::a).map(number -> 1)));

        assertEquals(List.of("ab", "a"), List.of(names(needed.after(2)), names(needed.after(3))));
    }
}
