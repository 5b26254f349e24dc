package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.disk.Interrupts;
import io.rondo.engine.data.loop.ColumnEmitter;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.operator.NarrowSteps.Results;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.plan.bytes.ByteOutput;

/**
 * Makes batches of single records, and notes where each came from. User code may be given its emitter: the first
 * failure stays, even if that code catches it, and other threads are refused.
 */
final class Collector extends ObjectOperator implements ColumnEmitter.Rows, Cursor.Origins {
    private static final int PACKED_BYTES = 64 << 10;

    private final BatchHost host;
    private final Cursor cursor;
    private final Results keys;
    private final Results values;
    /** Null unless the keys are packed. */
    private final ByteOutput packed;

    private final BatchOperator next;
    private final BatchSizer sizer;
    private final Column[] columns;
    private final RowWeights weights;
    private final Emitter<Object, Object> input;
    private final TaskThread thread = new TaskThread();
    private final Object[] places = new Object[Column.BATCH_ROWS];
    private final long[] offsets = new long[Column.BATCH_ROWS];
    private final long[] positions = new long[Column.BATCH_ROWS];
    private int count;
    private long bytes;
    /** While a record is taken or a batch is passed on, and after a failure. */
    private boolean busy;

    private Throwable failure;

    Collector(Layout layout, BatchHost host, BatchOperator next) {
        this.host = host;
        this.cursor = host.cursor();
        this.keys = Results.of(layout.keys());
        this.values = Results.of(layout.values());
        this.packed = layout.keys().isPacked() ? keys.columns()[0].packed : null;
        this.next = next;
        this.sizer = new BatchSizer(layout.keys(), layout.values());
        this.columns = Schema.concat(keys.columns(), values.columns());
        this.weights = new RowWeights(Schema.of(layout), columns);
        this.input = ColumnEmitter.of(keys.setter(), values.setter(), this);
    }

    static Collector of(OperatorContext context) {
        Collector collector = new Collector(context.output(), context.batchHost(), context.batches());
        context.task().checks().add(collector::check);
        return collector;
    }

    /** An emitter that is compiled for the classes of the keys and values. */
    @Override
    Emitter<Object, Object> input() {
        return input;
    }

    @Override
    public void emit(Object key, Object value) {
        input.emit(key, value);
    }

    @Override
    boolean isStrict() {
        return true;
    }

    @Override
    public void finish() {
        flush();
    }

    @Override
    void endInput(TaskHost task) {
        thread.end(task);
    }

    @Override
    public int next() {
        thread.require();
        if (busy) {
            failed(
                    RondoException.user(
                            "emitted-within",
                            "A record was emitted while another was being written, by code that writes it: an accessor, a fold or a later step. Emit from map, reduce, setup or cleanup."));
        }
        if (failure != null) {
            check();
        }
        busy = true;
        return count;
    }

    @Override
    public void filled() {
        places[count] = cursor.place();
        offsets[count] = cursor.offset();
        positions[count] = cursor.position();
        bytes += weights.of(count);
        if (++count >= sizer.rows()
                || bytes > BatchSizer.MAX_BYTES
                || (packed != null && packed.position > PACKED_BYTES)) {
            flush();
        }
        busy = false;
    }

    @Override
    public void refused(Object key, Object value, Throwable e) {
        failed(host.unwritable(key, value, e));
        check();
    }

    private void failed(Throwable e) {
        if (failure == null) {
            failure = e;
            host.failed();
        }
    }

    /** Passes on the records that wait. */
    void flush() {
        check();
        Cursor.Origins origins = cursor.origins;
        int row = cursor.row;
        boolean interrupted = Thread.currentThread().isInterrupted();
        busy = true;
        try {
            host.progress();
            if (count > 0) {
                rows += count;
                cursor.sawRecord(
                        Math.max(weights.longest(count - 1), packed == null ? 0 : columns[0].length(count - 1)));
                sizer.saw(columns, Column.ALL_ROWS, count);
                next.accept(new Batch(
                        Column.ALL_ROWS,
                        count,
                        Batch.Columns.of(keys.columns()),
                        Batch.Columns.of(values.columns()),
                        this));
            }
        } catch (Throwable e) {
            failed(e);
        }
        check();
        busy = false;
        if (count < Column.BATCH_ROWS) {
            BatchSizer.forget(columns, Column.ALL_ROWS, count);
        }
        count = 0;
        bytes = 0;
        cursor.origins = origins;
        cursor.row = row;
        Interrupts.restore(interrupted);
    }

    /** Throws the first failure unchanged, if there is one. */
    void check() {
        thread.check();
        if (failure != null) {
            throw Unchecked.rethrow(failure);
        }
    }

    @Override
    public Object place(int row) {
        return places[row];
    }

    @Override
    public long offset(int row) {
        return offsets[row];
    }

    @Override
    public long position(int row) {
        return positions[row];
    }
}
