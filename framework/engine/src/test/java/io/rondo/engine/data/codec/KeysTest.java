package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.codec.Descending;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.plan.bytes.KeyHash;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Null and decimals as keys, and the comparisons that stand in for the bytes of keys. */
class KeysTest {
    record Nothing() {}

    record Price(@Descending BigDecimal amount, String label) {}

    record Offer(int shop, @Descending Price price) {}

    record Basket(List<Optional<Offer>> offers) {}

    @Test
    void nullSortsFirstAndLeavesOtherKeysTheirOrderAndTheirPartitions() {
        requireAscending(String.class, null, "", "\0", "\0\0", "\0\0a", "\0a", "\1", "a", "a\0");
        requireAscending(Long.class, null, Long.MIN_VALUE, 0L);
        requireAscending(Nothing.class, null, new Nothing());
        requireAscending(Price.class, null, new Price(BigDecimal.ONE, null), new Price(null, null));
    }

    private static void requireAscending(Class<?> type, Object... keys) {
        Codec<Object> codec = Codecs.shuffleKey(DataType.of(type));
        var shape = new ShuffleShape<>(codec, codec, Optional.empty(), Optional.empty(), List.of(), 1_000);
        assertEquals(null, codec.decode(codec.encode(null)));
        for (int i = 1; i < keys.length; i++) {
            byte[] bytes = codec.encode(keys[i]);
            byte[] plain = Codecs.key(DataType.of(type)).encode(keys[i]);
            assertEquals(keys[i], codec.decode(bytes));
            assertTrue(Arrays.compareUnsigned(codec.encode(keys[i - 1]), bytes) < 0, "key " + i);
            assertEquals(KeyHash.partition(plain, 0, plain.length, 1_000), shape.partition(bytes, 0, bytes.length));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "10.50, 10.5",
        "100.00, 100",
        "1E+2, 100",
        "0.000, 0",
        "0E+3, 0",
        "-0.0120, -0.012",
        "-999999999999999999.900000000000000000, -999999999999999999.9",
        "10E+999999998, 1E+999999999"
    })
    void aDecimalKeyHasOneFormAndAValueKeepsItsScale(BigDecimal number, String canonical) {
        Codec<BigDecimal> keys = Codecs.key(BigDecimal.class);
        assertArrayEquals(keys.encode(new BigDecimal(canonical)), keys.encode(number));
        assertEquals(canonical, keys.decode(keys.encode(number)).toString());
        for (Codec<BigDecimal> exact : List.of(Codecs.value(BigDecimal.class), Codecs.exactKey(BigDecimal.class))) {
            assertEquals(number, exact.decode(exact.encode(number)));
        }
    }

    @Test
    void decimalsAreFoundAtAnyDepth() {
        Codec<Basket> keys = Codecs.shuffleKey(DataType.of(Basket.class));
        assertEquals(basket("2.5"), keys.decode(keys.encode(basket("2.50"))));
        assertTrue(Decimals.occurIn(DataType.of(Basket.class)));
        assertFalse(Decimals.occurIn(DataType.of(Nothing.class)));
    }

    private static Basket basket(String amount) {
        return new Basket(List.of(Optional.of(new Offer(1, new Price(new BigDecimal(amount), "a")))));
    }

    @Test
    void recordsAndTextsCompareAsTheirBytesSort() {
        Random random = new Random(1);
        String letters = "\0a\u00e9\ud83d\ude00\udc80\uffff";
        List<Offer> offers =
                new ArrayList<>(Arrays.asList(null, new Offer(0, null), new Offer(0, new Price(null, null))));
        while (offers.size() < 150) {
            StringBuilder label = new StringBuilder();
            random.ints(random.nextInt(4), 0, letters.length()).forEach(at -> label.append(letters.charAt(at)));
            BigDecimal amount = BigDecimal.valueOf(random.nextInt(2)).setScale(random.nextInt(3));
            offers.add(new Offer(random.nextInt(2), new Price(amount, label.toString())));
        }
        DataType type = DataType.of(Offer.class);
        Comparator<Object> order = Orders.comparator(type, "top");
        Comparator<Object> bytes = Orders.byBytes(Orders.codec(type, "sortedBy"));
        Comparator<Object> reversed = Orders.byBytes(Orders.reversed(type));
        for (Offer a : offers) {
            for (Offer b : offers) {
                int sign = Integer.signum(bytes.compare(a, b));
                assertEquals(sign, Integer.signum(order.compare(a, b)), () -> a + " and " + b);
                assertEquals(-sign, Integer.signum(reversed.compare(a, b)), () -> a + " and " + b);
            }
        }
    }
}
