package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.Ranges.Limit;
import io.rondo.engine.data.loop.Shape;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the rows of a batch that may lie in some {@link Ranges}. Each row has a bit for each alternative that it has met so far. The
 * columns take their turns at clearing bits, and each is decoded only for the rows that have one left. Where there are more
 * alternatives than bits, neighbours share one. For one thread.
 */
final class RangeMesh implements Sieves.Mesh {
    /** Enough for the days of a decade. */
    private static final int REMEMBERED = 1 << 12;

    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private final Shape shape;
    private final List<List<Limit>> alternatives;
    private final List<ColumnTest> tests;
    private final long[] bits = new long[Column.BATCH_ROWS];

    RangeMesh(Ranges ranges, Shape shape) {
        this.shape = shape;
        this.alternatives = ranges.alternatives();
        // A column that is only asked for nulls drops no row by itself, so it comes last.
        this.tests = alternatives.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(limit -> limit.bound() == null))
                .map(Limit::component)
                .distinct()
                .map(ColumnTest::new)
                .toList();
    }

    @Override
    public int passing(Batch batch, int[] kept) throws IOException {
        int count = batch.count();
        System.arraycopy(batch.rows(), 0, kept, 0, count);
        Arrays.fill(bits, -1);
        count = alternatives.isEmpty() ? 0 : count;
        for (int i = 0; i < tests.size() && count > 0; i++) {
            count = tests.get(i).passing(batch.values().get(tests.get(i).component, kept, count), kept, count);
        }
        return count;
    }

    /** The limits of one component. It remembers the bits of recent values, since days and kinds repeat. */
    private final class ColumnTest {
        final int component;
        private final Class<?> box;

        /** By alternative. */
        private final Limit[][] limits;

        private final boolean hasBounds;
        private final long ofNull;

        /** Each slot has an object, or a number with its column's form, or the dictionary of a text with its code. */
        private final Object[] asked = new Object[REMEMBERED];

        private final long[] numbers = new long[REMEMBERED];
        private final long[] answers = new long[REMEMBERED];

        ColumnTest(int component) {
            this.component = component;
            this.box =
                    MethodType.methodType(shape.columns().get(component)).wrap().returnType();
            this.limits = alternatives.stream()
                    .map(all -> all.stream()
                            .filter(limit -> limit.component() == component)
                            .toArray(Limit[]::new))
                    .toArray(Limit[][]::new);
            this.hasBounds = Arrays.stream(limits).flatMap(Arrays::stream).anyMatch(limit -> limit.bound() != null);
            this.ofNull = bitsOf(null);
        }

        private long bitsOf(Object value) {
            long met = 0;
            for (int alternative = 0; alternative < limits.length; alternative++) {
                boolean holds = true;
                for (Limit limit : limits[alternative]) {
                    holds = holds && limit.holdsFor(value);
                }
                met |= holds ? 1L << ((long) alternative * Long.SIZE / limits.length) : 0;
            }
            return met;
        }

        /** Leaves in the list the rows that still have a bit, and returns how many these are. */
        int passing(Column column, int[] rows, int count) {
            long ofAny = hasBounds ? 0 : bitsOf(true); // only null makes a difference then
            int found = 0;
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                long left = bits[row] & (column.isNull(row) ? ofNull : hasBounds ? bitsAt(column, row) : ofAny);
                bits[row] = left;
                rows[found] = row;
                found += (int) ((left | -left) >>> 63);
            }
            return found;
        }

        private long bitsAt(Column column, int row) {
            if (column.numbers == null) {
                Object value = column.objects[row];
                return remembered(
                        column.codes == null ? value.hashCode() : (int) column.codes[row], value, 0, column, row);
            } else if (column.compact != Compact.TEXT) {
                long number = column.numbers[row];
                return remembered(
                        (int) (number * GOLDEN >>> Integer.SIZE),
                        column.compact == null ? box : column.compact,
                        number,
                        column,
                        row);
            }
            return column.strings == null
                    ? bitsOf(column.get(row, box))
                    : remembered((int) column.codes[row], column.strings, column.codes[row], column, row);
        }

        private long remembered(int hash, Object identity, long number, Column column, int row) {
            int slot = hash & (REMEMBERED - 1);
            if (asked[slot] != identity || numbers[slot] != number) {
                asked[slot] = identity;
                numbers[slot] = number;
                answers[slot] = bitsOf(column.get(row, box));
            }
            return answers[slot];
        }
    }
}
