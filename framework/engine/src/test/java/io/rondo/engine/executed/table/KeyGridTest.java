package io.rondo.engine.executed.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyGridTest {
    record Key(String text, Long number) {}

    /** The numbers lie around the argument and drift, codes change their objects, and some batches fit no grid. */
    @ParameterizedTest
    @ValueSource(longs = {0, -7, 1L << 40, Long.MIN_VALUE, Long.MAX_VALUE - 40})
    void keysGetTheNumbersOfTheirArrival(long middle) {
        Random random = new Random(middle);
        Shape shape = Shape.of(Key.class);
        ColumnKeys table = new ColumnKeys(shape, 1);
        KeyGrid grid = new KeyGrid(shape, table);
        Map<List<Object>, Integer> expected = new HashMap<>();
        List<String> dictionary = new ArrayList<>(IntStream.range(0, 6000)
                .mapToObj(code -> code % 10 == 0 ? null : "v" + code % 50)
                .toList());
        int[] found = new int[Column.BATCH_ROWS];
        for (int round = 0; round < 900; round++) {
            if (round % 9 == 0) {
                Collections.shuffle(dictionary, random);
            } else if (round % 31 == 0) {
                table.clear();
                grid.clear();
                expected.clear();
            }
            Column[] batch = shape.allocate(Column.BATCH_ROWS);
            long[] codes =
                    random.longs(found.length, 0, round % 17 == 0 ? 6000 : 20).toArray();
            batch[0].codes = round % 4 == 0 ? null : codes;
            for (int row = 0; row < found.length; row++) {
                batch[0].objects[row] = dictionary.get((int) codes[row]);
                batch[1].numbers[row] = middle + random.nextInt(3) + (round % 2 == 0 ? round : -round) / 7;
                if (round % 5 == 0 && random.nextInt(9) == 0) {
                    batch[1].setNull(row);
                }
            }
            batch[0].objects[8] = round == 100 ? "long".repeat(100) : "short";
            batch[1].numbers[8] += round == 500 ? 1L << 32 : 0;
            int[] rows = IntStream.range(0, found.length)
                    .filter(row -> row == 8 || random.nextInt(4) == 0)
                    .toArray();
            grid.add(batch, rows, rows.length, found);
            for (int i = 0; i < rows.length; i++) {
                List<Object> key = Arrays.asList(batch[0].objects[rows[i]], batch[1].get(rows[i], Long.class));
                assertEquals(expected.computeIfAbsent(key, first -> expected.size()), found[i]);
            }
        }
    }
}
