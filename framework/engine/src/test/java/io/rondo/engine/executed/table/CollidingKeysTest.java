package io.rondo.engine.executed.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.shuffle.TableHash;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keys that were made to collide cost a table no more steps than others. */
class CollidingKeysTest {
    private static final int PIECES = 14;
    private static final int KEYS = 1 << PIECES;
    private static final long FACTOR = 0x9E3779B97F4A7C15L;
    private static final int[] ROWS = IntStream.range(0, KEYS).toArray();

    /** "Aa" and "BB" have one hash code, and so have all strings of equally many of them. */
    private static String text(int number) {
        StringBuilder text = new StringBuilder();
        for (int bit = 0; bit < PIECES; bit++) {
            text.append((number >> bit & 1) == 0 ? "Aa" : "BB");
        }
        return text.toString();
    }

    static Stream<IntFunction<Object>> collidingKeys() {
        return Stream.of(CollidingKeysTest::text, number -> new UUID(number, -number * FACTOR));
    }

    private static Column[] column(IntFunction<Object> keys) {
        Column column = Column.ofObjects(KEYS);
        Arrays.setAll(column.objects, keys);
        return new Column[] {column};
    }

    private static long[] hashes(KeyHashes function, Class<?> type, Column[] keys) {
        long[] hashes = new long[KEYS];
        function.hash(Shape.of(type), keys, ROWS, KEYS, hashes);
        return hashes;
    }

    /** By chance, a table with a slot for each key has about eight in its fullest one. */
    private static void assertSpread(long[] hashes) {
        int[] slots = new int[KEYS];
        LongStream.of(hashes).forEach(hash -> slots[(int) hash & (KEYS - 1)]++);
        int most = IntStream.of(slots).max().orElseThrow();
        assertTrue(most < 64, most + " keys have one slot");
    }

    @ParameterizedTest
    @MethodSource("collidingKeys")
    void aFoldsTablePassesFewSlotsAndKeepsTheOrderOfArrival(IntFunction<Object> keys) {
        Column[] all = column(keys);
        Class<?> type = keys.apply(0).getClass();
        assertEquals(
                1, LongStream.of(hashes(KeyHashes.QUICK, type, all)).distinct().count());
        ColumnKeys table = new ColumnKeys(Shape.of(type), 16);
        int[] found = new int[Column.BATCH_ROWS];
        for (int from = 0; from < 2 * KEYS; from += found.length) {
            int[] rows = Arrays.copyOfRange(ROWS, from % KEYS, from % KEYS + found.length);
            table.add(all, rows, rows.length, found);
            assertTrue(Arrays.equals(rows, found));
        }
        long firstBatch = (long) found.length * found.length / 2;
        assertTrue(table.passes() < firstBatch + 4 * KEYS, table.passes() + " slots were passed");
    }

    @ParameterizedTest
    @MethodSource("collidingKeys")
    void theHashesOfJoinsAndCutsTellThemApart(IntFunction<Object> keys) {
        for (KeyHashes function : List.of(KeyHashes.THOROUGH, KeyHashes.thorough(1))) {
            assertSpread(hashes(function, keys.apply(0).getClass(), column(keys)));
        }
    }

    @Test
    void numbersThatShareASlotWithoutTheSeedAreSpread() {
        Column column = Column.ofNumbers(KEYS);
        Arrays.setAll(column.numbers, number -> unmixed((long) number << Integer.SIZE));
        Column[] keys = {column};
        assertTrue(LongStream.of(hashes(KeyHashes.SHARED, Long.class, keys)).allMatch(hash -> (int) hash == 0));
        assertSpread(hashes(KeyHashes.QUICK, Long.class, keys));
    }

    private static long unmixed(long hash) {
        long inverse = 0xF1DE83E19937733DL; // times FACTOR, it is 1
        long once = (hash ^ hash >>> Integer.SIZE) * inverse;
        return (once ^ once >>> Integer.SIZE) * inverse;
    }

    /** Each pair is a change of one word, and the change of the next that undoes it in a weaker hash under any seed. */
    @Test
    void bytesWhoseChangesUndoEachOtherAreSpread() {
        for (long[] changes : new long[][] {{1L << 63, 1L << 63 | 1L << 31}, {~1L, 1}, {-1, 0}}) {
            assertSpread(IntStream.range(0, KEYS)
                    .mapToLong(number -> {
                        ByteBuffer key =
                                ByteBuffer.allocate(PIECES * 2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
                        for (int bit = 0; bit < PIECES; bit++) {
                            long changed = number >> bit & 1;
                            key.putLong(changed * changes[0]).putLong(changed * changes[1]);
                        }
                        return TableHash.of(key.array(), 0, key.capacity());
                    })
                    .toArray());
        }
    }

    /** Workers of two releases may run the tasks of one job. */
    @Test
    void partitionsAreChosenAsInEarlierReleases() {
        assertEquals(
                KeyHashes.mix(text(5).hashCode()),
                hashes(KeyHashes.SHARED, String.class, column(CollidingKeysTest::text))[5]);
        assertEquals(0xAB169EB8AEAE59A4L, KeyHashes.mix(1));
    }
}
