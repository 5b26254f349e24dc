package io.rondo.engine.planned.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.batch.DecimalFormula;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FormulaTracerTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int ROWS = 3;
    private static BigDecimal changing = BigDecimal.ONE;

    record Item(BigDecimal price, BigDecimal rate, int count) {
        BigDecimal net() {
            return price.multiply(BigDecimal.ONE.subtract(rate));
        }
    }

    private static List<Function1<Item, BigDecimal>> formulas(int scale, RoundingMode mode) {
        return List.of(
                Item::net,
                item -> item.price().add(item.rate()).negate(),
                item -> item.net().multiply(BigDecimal.valueOf(item.count())).add(new BigDecimal("0.005")),
                item -> item.price().setScale(scale, mode),
                item -> item.price().divide(item.rate(), scale, mode));
    }

    private static Column decimals(Random random) {
        Column column = Column.ofCompact(Compact.DECIMAL, ROWS);
        int scale = random.nextInt(random.nextInt(10) == 0 ? 200 : 4);
        int shift = random.nextBoolean() ? 59 : 9 + random.nextInt(50);
        Arrays.setAll(
                column.numbers,
                row -> Compact.decimal(random.nextLong() >> shift, random.nextInt(50) == 0 ? 5 : scale));
        if (random.nextInt(50) == 0) {
            column.setNull(1);
        }
        return column;
    }

    @Test
    void aFormulaGivesTheDigitsAndTheScaleOfBigDecimalOrDeclines() throws Exception {
        Random random = new Random(SEED);
        Column results = Column.ofCompact(Compact.DECIMAL, ROWS);
        for (RoundingMode mode : RoundingMode.values()) {
            for (var function : formulas(random.nextInt(3), mode)) {
                DecimalFormula formula = FormulaTracer.of(function, Item.class).orElseThrow();
                int taken = 0;
                for (int round = 0; round < 1000; round++) {
                    Column[] columns = {decimals(random), decimals(random), Column.ofNumbers(ROWS)};
                    Arrays.setAll(columns[2].numbers, row -> random.nextInt(200) - 100);
                    boolean takes = formula.evaluate(columns, Column.ALL_ROWS, ROWS, results);
                    for (int row = 0; takes && row < ROWS; row++, taken++) {
                        Item item = new Item(
                                Compact.getBigDecimal(columns[0], row), Compact.getBigDecimal(columns[1], row), (int)
                                        columns[2].numbers[row]);
                        assertEquals(
                                function.apply(item),
                                Compact.getBigDecimal(results, row),
                                "seed " + SEED + ", " + item);
                    }
                }
                assertTrue(taken > 0 || mode == RoundingMode.UNNECESSARY, "seed " + SEED);
            }
        }
    }

    @Test
    void aFunctionThatDoesMoreIsNoFormula() {
        List<Function1<Item, BigDecimal>> others = List.of(
                item -> item.price().multiply(changing),
                item -> changing = item.net(),
                item -> item.count() > 0 ? item.net() : BigDecimal.ZERO,
                item -> item.price().divide(item.rate()),
                item -> {
                    var unused = item.price().setScale(0, RoundingMode.UNNECESSARY);
                    return item.net();
                });
        others.forEach(function -> assertEquals(Optional.empty(), FormulaTracer.of(function, Item.class)));
    }
}
