package io.rondo.engine.recorded.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class DecimalTotalTest {
    private static BigDecimal number(Random random) {
        BigInteger digits = switch (random.nextInt(6)) {
            case 0 -> BigInteger.ZERO;
            case 1 -> BigInteger.TEN.pow(18).subtract(BigInteger.valueOf(random.nextInt(3)));
            case 2 -> new BigInteger(random.nextInt(130), random);
            default -> new BigInteger(random.nextInt(60), random);
        };
        return new BigDecimal(
                random.nextInt(3) == 0 ? digits.negate() : digits, random.nextInt(8) > 0 ? 2 : random.nextInt(-25, 25));
    }

    @Property(tries = 500)
    void hasTheValueAndTheScaleOfJavasSumInAnyOrderOfMerges(@ForAll long seed) {
        Random random = new Random(seed);
        List<BigDecimal> numbers = Stream.generate(() -> number(random))
                .limit(1 + random.nextInt(80))
                .toList();
        List<DecimalTotal> totals =
                new ArrayList<>(numbers.stream().map(DecimalTotal::ofOne).toList());

        while (totals.size() > 1) {
            totals.add(totals.remove(random.nextInt(totals.size())).plus(totals.remove(random.nextInt(totals.size()))));
        }

        assertEquals(
                numbers.stream().reduce(BigDecimal::add).orElseThrow(),
                totals.get(0).sum());
        assertEquals(numbers.size(), totals.get(0).count());
    }
}
