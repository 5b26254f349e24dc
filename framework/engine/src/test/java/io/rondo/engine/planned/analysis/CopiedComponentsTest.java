package io.rondo.engine.planned.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Function1;
import io.rondo.api.Function2;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CopiedComponentsTest {
    record Order(long id, String note, int count, double price) {
        Line line() {
            return new Line(id, note, count);
        }
    }

    record Customer(String name, int rank) {}

    record Line(long id, String text, Integer number) {
        Line(Order order, Customer customer) {
            this(order.id, customer.name, customer.rank);
        }

        static Line of(long id, String text) {
            return new Line(id, text, null);
        }
    }

    record Price(double amount) {}

    private static final List<Object> KEPT = new ArrayList<>();

    private static String ofOrder(Function1<Order, Line> function) {
        return shown(CopiedComponents.of(function, List.of(Order.class), Line.class, CopiedComponents.NONE));
    }

    private static String ofJoin(Function2<Order, Customer, Line> function, int missing) {
        return shown(CopiedComponents.of(function, List.of(Order.class, Customer.class), Line.class, missing));
    }

    private static String shown(Optional<CopiedComponents> found) {
        return found.map(copied -> copied.sources().stream()
                                .map(one -> one.map(source -> source.parameter() + "." + source.component())
                                        .orElse("-"))
                                .collect(Collectors.joining(" "))
                        + " reads " + copied.read())
                .orElse("none");
    }

    @Test
    void findsCopiesThroughConstructorsFactoriesAndMethods() {
        assertEquals("0.0 0.1 0.2 reads [{}]", ofOrder(order -> new Line(order.id(), order.note(), order.count())));
        assertEquals("0.0 0.1 0.2 reads [{}]", ofOrder(Order::line));
        assertEquals("0.0 0.1 - reads [{}]", ofOrder(order -> Line.of(order.id(), order.note())));
        assertEquals("0.0 1.0 1.1 reads [{}, {}]", ofJoin(Line::new, CopiedComponents.NONE));
    }

    private static boolean onlyCopies(Function1<Order, Line> function) {
        return CopiedComponents.of(function, List.of(Order.class), Line.class, CopiedComponents.NONE)
                .orElseThrow()
                .isAll();
    }

    @Test
    void onlyAFunctionThatDoesNothingButCopyNeedsNoCall() {
        assertTrue(onlyCopies(order -> new Line(order.id(), order.note(), order.count())));
        assertTrue(onlyCopies(Order::line));
        assertFalse(onlyCopies(order -> Line.of(order.id(), order.note())));
        assertFalse(onlyCopies(order -> {
            KEPT.clear();
            return order.line();
        }));
        assertFalse(onlyCopies(order -> {
            Thread.dumpStack();
            return order.line();
        }));
        assertFalse(onlyCopies(order -> {
            if (order.count() < 0) {
                throw new IllegalStateException();
            }
            return order.line();
        }));
    }

    @Test
    void stillReadsWhatTheFunctionLooksAt() {
        assertEquals(
                "0.0 0.1 - reads [{1}]",
                ofOrder(order -> new Line(order.id(), order.note(), order.note().length())));
        assertEquals(
                "- 0.1 - reads [{0, 2}]", ofOrder(order -> new Line(order.count(), order.note(), (int) order.id())));
        assertEquals(
                "0.0 - 0.2 reads [{1, 3}]",
                ofOrder(order -> new Line(order.id(), order.price() > 1 ? order.note() : null, order.count())));
        assertEquals("0.0 0.1 - reads [{1, 2}]", ofOrder(order -> {
            if (order.count() < 0) {
                throw new IllegalStateException("bad: " + order.note());
            }
            return Line.of(order.id(), order.note());
        }));
    }

    @Test
    void copiesFromAMissingSideOnlyWhatIsThenNull() {
        assertEquals(
                "0.0 1.0 - reads [{}, {1}]",
                ofJoin(
                        (order, customer) ->
                                customer == null ? new Line(order.id(), null, 0) : new Line(order, customer),
                        1));
        assertEquals(
                "0.0 - - reads [{1}, {0}]",
                ofJoin((order, customer) -> Line.of(order.id(), customer != null ? customer.name() : order.note()), 1));
        assertEquals("none", ofJoin(Line::new, 1));
    }

    @Test
    void givesUpWhereARecordGetsToOtherCode() {
        assertEquals("none", ofOrder(order -> Line.of(order.id(), order.toString())));
        assertEquals("none", ofOrder(order -> {
            Line line = order.line();
            KEPT.add(line);
            return line;
        }));
        assertEquals("none", ofOrder(order -> Line.of(order.id(), order.line().text())));
        assertEquals("none", ofOrder(order -> order.count() > 0 ? order.line() : null));
        assertEquals("none", ofOrder(order -> {
            try {
                return Line.of(order.id(), order.note().strip());
            } catch (NullPointerException e) {
                return order.line();
            }
        }));
    }

    @Test
    void leavesDoublesToTheSetter() {
        Function1<Order, Price> price = order -> new Price(order.price());
        assertEquals(
                "none", shown(CopiedComponents.of(price, List.of(Order.class), Price.class, CopiedComponents.NONE)));
    }
}
