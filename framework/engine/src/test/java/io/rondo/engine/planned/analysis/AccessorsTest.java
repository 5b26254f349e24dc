package io.rondo.engine.planned.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Function1;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessorsTest {
    record Sale(int shop, String note, Long buyer) {
        int twice() {
            return 2 * shop;
        }
    }

    record Doubling(int shop) {
        @Override
        public int shop() {
            return 2 * shop;
        }
    }

    private static int componentOf(Function1<Sale, ?> function) {
        return Accessors.componentOf(function, Sale.class).orElse(-1);
    }

    @Test
    void referencesAndLambdasThatOnlyReturnAComponentAreRecognised() {
        assertEquals(
                List.of(0, 1, 2), List.of(componentOf(Sale::shop), componentOf(Sale::note), componentOf(Sale::buyer)));
        assertEquals(
                List.of(0, 1, 2),
                List.of(componentOf(s -> s.shop()), componentOf(s -> s.note), componentOf(s -> s.buyer())));
    }

    @Test
    void anythingElseIsCalled() {
        Sale other = new Sale(1, "", 1L);
        assertEquals(-1, componentOf(Sale::twice));
        assertEquals(-1, componentOf(s -> (long) s.shop()));
        assertEquals(-1, componentOf(s -> s.buyer() + 1));
        assertEquals(-1, componentOf(s -> s.note().trim()));
        assertEquals(-1, componentOf(s -> other.note()));
        Function1<Doubling, Integer> doubled = Doubling::shop;
        assertEquals(-1, Accessors.componentOf(doubled, Doubling.class).orElse(-1));
    }
}
