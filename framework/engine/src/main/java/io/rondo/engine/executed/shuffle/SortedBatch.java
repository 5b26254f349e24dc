package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.table.FlatRows;
import java.util.Arrays;

/**
 * Some {@link FlatRows} of a partition, from row 0 on.
 *
 * @param changes for each row, how its key differs from that of the row before it
 */
@SuppressWarnings("ArrayRecordComponent") // batches are never compared
public record SortedBatch(Column[] columns, byte[] changes, int count) {
    public static final byte SAME_KEY = 0;

    /** The row sorts later within the same group. */
    public static final byte NEW_KEY = 1;

    /** The program has cut the group before the row. */
    public static final byte NEW_PART = 2;

    public static final byte NEW_GROUP = 3;

    /** The normalised key of a row, in an array of its own. */
    public byte[] key(int row) {
        Column keys = columns[FlatRows.KEYS];
        return Arrays.copyOfRange(keys.packed.bytes, keys.start(row), keys.start(row) + keys.length(row));
    }

    /** For each row, its records beyond the first. Null if no row has a {@linkplain FlatRows#withLists list}. */
    public long[] further(FlatRows flat) {
        boolean hasLists = flat.layout().values().isPacked()
                && columns.length > FlatRows.FURTHER
                && columns[FlatRows.FURTHER] != null;
        return hasLists ? columns[FlatRows.FURTHER].numbers : null;
    }

    /** A batch of one of its rows, which shares its bytes. */
    public SortedBatch only(int row) {
        Column[] one = new Column[columns.length];
        for (int i = 0; i < one.length; i++) {
            if (columns[i] != null) {
                one[i] = columns[i].alike(1);
                one[i].packed = columns[i].packed;
                one[i].copy(columns[i], new int[] {row}, Column.ALL_ROWS, 1);
            }
        }
        return new SortedBatch(one, new byte[] {changes[row]}, 1);
    }
}
