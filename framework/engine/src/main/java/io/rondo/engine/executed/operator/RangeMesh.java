package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.loop.Shape;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the rows of a batch that lie in some {@link Ranges}. A row that is itself null stays. For one thread. */
final class RangeMesh implements Sieves.Mesh {
    /** Enough for the days of a decade. */
    private static final int REMEMBERED = 1 << 12;

    private final Shape shape;
    private final List<List<Test>> alternatives;
    private final boolean[] stays = new boolean[Column.BATCH_ROWS];
    private final int[] left = new int[Column.BATCH_ROWS];

    RangeMesh(Ranges ranges, Shape shape) {
        this.shape = shape;
        Map<Ranges.Limit, Test> tests = new HashMap<>();
        this.alternatives = ranges.alternatives().stream()
                .map(limits -> limits.stream()
                        .map(limit -> tests.computeIfAbsent(limit, Test::new))
                        .toList())
                .toList();
    }

    @Override
    public int passing(Batch batch, int[] kept) throws IOException {
        int[] rows = batch.rows();
        Column nullRecords = batch.values().get(shape.width() - 1, rows, batch.count());
        if (nullRecords != null
                && Arrays.stream(rows, 0, batch.count()).anyMatch(row -> shape.isNull(nullRecords, row))) {
            System.arraycopy(rows, 0, kept, 0, batch.count());
            return batch.count();
        }
        Arrays.fill(stays, false);
        for (List<Test> tests : alternatives) {
            int[] listed = rows;
            int count = batch.count();
            for (int i = 0; i < tests.size() && count > 0; i++) {
                Test test = tests.get(i);
                count = test.passing(batch.values().get(test.limit.component(), rows, batch.count()), listed, count);
                listed = left;
            }
            for (int i = 0; i < count; i++) {
                stays[listed[i]] = true;
            }
        }
        int found = 0;
        for (int i = 0; i < batch.count(); i++) {
            kept[found] = rows[i];
            found += stays[rows[i]] ? 1 : 0;
        }
        return found;
    }

    /** One limit. It remembers its answers for the objects of a dictionary, such as days and kinds. */
    private final class Test {
        final Ranges.Limit limit;
        private final Class<?> box;
        private final Object[] asked = new Object[REMEMBERED];
        private final boolean[] answers = new boolean[REMEMBERED];

        Test(Ranges.Limit limit) {
            this.limit = limit;
            this.box = MethodType.methodType(shape.columns().get(limit.component()))
                    .wrap()
                    .returnType();
        }

        /** Lists in {@link #left} the rows for which it holds. */
        int passing(Column column, int[] rows, int count) {
            int found = 0;
            if (limit.bound() == null) {
                boolean ofNull = limit.holdsFor(null);
                boolean ofOthers = limit.holdsFor(this);
                for (int i = 0; i < count; i++) {
                    int row = rows[i];
                    left[found] = row;
                    found += (column.isNull(row) ? ofNull : ofOthers) ? 1 : 0;
                }
                return found;
            }
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                left[found] = row;
                found += holds(column, row) ? 1 : 0;
            }
            return found;
        }

        private boolean holds(Column column, int row) {
            Object value = column.get(row, box);
            if (column.codes == null || value == null) {
                return limit.holdsFor(value);
            }
            int slot = (int) column.codes[row] & (REMEMBERED - 1);
            if (asked[slot] != value) {
                asked[slot] = value;
                answers[slot] = limit.holdsFor(value);
            }
            return answers[slot];
        }
    }
}
