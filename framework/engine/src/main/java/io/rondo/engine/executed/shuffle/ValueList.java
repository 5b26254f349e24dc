package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.plan.bytes.ByteInput;

/** Goes through the records of a row {@linkplain FlatRows#withLists with a list}. For one thread. */
final class ValueList {
    private final ByteInput list = new ByteInput();

    /** The encoding of the present record's value. */
    int start;

    int length;

    /** The records after the present one. */
    long left;

    void open(Column lists, int row, long further) {
        list.reset(lists.packed.bytes, lists.start(row), lists.length(row));
        left = further + 1;
    }

    /** Moves to the next record. */
    void next() {
        left--;
        if (!isInRun()) {
            length = list.readLength();
            start = list.position;
            list.position += length;
        }
    }

    /** Whether all records that are left have the present value. */
    boolean isInRun() {
        return list.remaining() == 0;
    }

    byte[] bytes() {
        return list.bytes;
    }
}
