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
import org.junit.jupiter.api.Test;

class RecentCodesTest {
    record Key(String first, String second) {}

    @Test
    void codesAreOnlyHints() {
        Random random = new Random(1);
        Shape shape = Shape.of(Key.class);
        ColumnKeys table = new ColumnKeys(shape, 1);
        Map<List<Object>, Integer> expected = new HashMap<>();
        List<String> dictionary = new ArrayList<>(IntStream.range(0, 600)
                .mapToObj(code -> code % 10 == 0 ? null : "v" + code % 50)
                .toList());
        Column[] batch = shape.allocate(Column.BATCH_ROWS);
        int[] found = new int[Column.BATCH_ROWS];
        for (int round = 0; round < 100; round++) {
            if (round % 9 == 0) {
                Collections.shuffle(dictionary, random);
            } else if (round % 13 == 0) {
                table.clear();
                expected.clear();
            }
            for (Column column : List.of(batch[0], batch[1])) {
                column.codes = random.longs(found.length, 0, round % 17 == 0 ? 600 : 5 + round / 4)
                        .toArray();
                Arrays.setAll(column.objects, row -> dictionary.get((int) column.codes[row]));
                column.codes[500] = round % 11 == 0 ? 1 : column.codes[500];
            }
            table.add(batch, Column.ALL_ROWS, found.length, found);
            for (int row = 0; row < found.length; row++) {
                assertEquals(
                        expected.computeIfAbsent(
                                Arrays.asList(batch[0].objects[row], batch[1].objects[row]), first -> expected.size()),
                        found[row]);
            }
        }
    }
}
