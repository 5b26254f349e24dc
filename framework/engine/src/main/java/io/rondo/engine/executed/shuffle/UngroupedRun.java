package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.executed.sort.Run;
import io.rondo.engine.executed.table.FlatRows;
import java.io.IOException;
import java.util.Arrays;

/**
 * Gives each record of rows {@linkplain FlatRows#withLists with lists} a row of its own. No bytes are copied, and the
 * records of a list have the same span as their key, so they are found equal at a glance.
 */
final class UngroupedRun implements Run {
    private final Run source;
    private final Column keys = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
    private final Column values = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
    private final Column[] batch = new Column[2];

    /** The rest of the list in the present row of the source's batch. */
    private final ValueList list = new ValueList();

    private int row;
    private int rows;

    UngroupedRun(Run source) {
        this.source = source;
    }

    @Override
    public int next() throws IOException {
        if (row == rows) {
            Arrays.fill(batch, null); // the source may want to let go of a large row
            rows = source.next();
            row = 0;
            if (rows == 0 || source.columns()[FlatRows.FURTHER] == null) {
                System.arraycopy(source.columns(), 0, batch, 0, batch.length);
                row = rows;
                return rows;
            }
        }
        batch[FlatRows.KEYS] = keys;
        batch[FlatRows.VALUES] = values;
        Column[] grouped = source.columns();
        return ungroup(grouped[FlatRows.KEYS], grouped[FlatRows.VALUES], grouped[FlatRows.FURTHER].numbers);
    }

    private int ungroup(Column groupKeys, Column lists, long[] further) {
        keys.packed = groupKeys.packed;
        values.packed = lists.packed;
        int count = 0;
        while (row < rows && count < Column.BATCH_ROWS) {
            long key = groupKeys.numbers[row];
            if (further[row] == 0) {
                keys.numbers[count] = key;
                values.numbers[count++] = lists.numbers[row++];
                continue;
            } else if (list.left == 0) {
                list.open(lists, row, further[row]);
            }
            for (; list.left > 0 && count < Column.BATCH_ROWS; count++) {
                list.next();
                keys.numbers[count] = key;
                values.numbers[count] = Column.span(list.start, list.start + list.length);
            }
            row += list.left == 0 ? 1 : 0;
        }
        return count;
    }

    @Override
    public Column[] columns() {
        return batch;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
