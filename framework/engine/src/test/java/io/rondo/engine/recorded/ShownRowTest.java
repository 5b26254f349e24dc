package io.rondo.engine.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShownRowTest {
    record Sale(String shop, BigDecimal amount, int[] days) {}

    record Refund(String shop, byte[] receipt) {}

    @Test
    void componentsAreColumnsAndNumbersStandRight() {
        assertEquals(
                """
                (key)  shop     amount  days    receipt
                -----  -------  ------  ------  -------
                    1  a\\nb\\tc    1000  [1, 2]
                   22  null       null  null
                 null  \\u001b                   00ff
                """,
                ShownRow.table(List.of(
                        ShownRow.of(1, new Sale("a\nb\tc", new BigDecimal("1E+3"), new int[] {1, 2})),
                        ShownRow.of(22, new Sale(null, null, null)),
                        ShownRow.of(null, new Refund("\033", new byte[] {0, -1})))));
    }

    static class Shop {
        String town = "Ulm";
        int floors = 2;
    }

    @Test
    void theFieldsOfABeanAreColumns() {
        assertEquals("town  floors\n----  ------\nUlm        2\n", ShownRow.table(List.of(ShownRow.of(new Shop()))));
    }

    @Test
    void otherValuesHaveOneColumnAndLongOnesAreCut() {
        List<String> lines = ShownRow.table(List.of(ShownRow.of(null), ShownRow.of("x".repeat(500))))
                .lines()
                .toList();
        assertEquals(List.of("value", "-".repeat(119), "null", "x".repeat(118) + "…"), lines);
        assertEquals("No rows.\n", ShownRow.table(List.of()));
    }
}
