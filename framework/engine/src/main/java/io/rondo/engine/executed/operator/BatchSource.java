package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.MapLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.operator.NarrowSteps.Results;
import io.rondo.engine.executed.resources.AttemptTimer;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;

/** Gives the batches of a task's readers to its steps. A column is decoded when the first step asks for it. */
public final class BatchSource {
    private final Shape components;
    private final Cursor cursor;
    private final BatchOperator next;
    private final Column[] decoded;
    private final Column positions = Column.ofNumbers(Column.BATCH_ROWS);
    private final Keys keys = new Keys();
    private final Values values = new Values();
    private final Origins origins = new Origins();
    private BatchReader reader;
    private String file;
    private boolean hasPositions;
    private AttemptTimer timer;

    /** Columns are decoded in the midst of the steps, so the reader's failure must be told from one of the user's code. */
    private Exception failure;

    /**
     * @param components those to read
     * @param rows the shape in which the steps take the records
     */
    BatchSource(Shape components, Shape rows, Cursor cursor, BatchOperator next) {
        this.components = components;
        this.cursor = cursor;
        this.next = rows.isRecord() ? next : building(rows, next);
        this.decoded = new Column[components.width()];
    }

    /** A constructor that checks or changes its arguments runs once for each row, and its objects go on. */
    private BatchOperator building(Shape rows, BatchOperator steps) {
        RowGetter getter = components.getter();
        Results records = Results.of(rows);
        MapLoop loop = MapLoop.of(record -> record, getter, records.setter());
        return batch -> {
            getter.bind(batch.values(components));
            try {
                loop.run(batch.rows(), batch.count(), batch.enter(cursor));
            } catch (Exception e) {
                failure = reader.refusal(cursor.row, e);
                throw failure;
            }
            steps.accept(batch.withValues(records.columns()));
        };
    }

    /** The class of the records that it takes. */
    public Class<?> rowClass() {
        return components.type();
    }

    /** Goes on to a reader that has not given a batch yet. */
    public void begin(BatchReader another, String itsFile, AttemptTimer ofTask) {
        timer = ofTask;
        reader = another;
        file = itsFile;
        reader.select(components.components());
    }

    /** As {@link BatchReader#nextBatch}. */
    public int nextBatch(int[] rows) throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.READING);
        int count = reader.nextBatch(rows);
        timer.switchTo(before);
        return count;
    }

    private Column decode(int component, int[] rows, int count) throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.READING);
        try {
            return reader.column(component, rows, count);
        } catch (IOException | RuntimeException e) {
            failure = e;
            throw e;
        } finally {
            timer.switchTo(before);
        }
    }

    /** Null if the reader has not failed. */
    public Exception failure() {
        return failure;
    }

    /** Takes the rows that the reader has just listed. */
    public void accept(int[] rows, int count) throws Exception {
        if (count > 0) {
            Arrays.fill(decoded, null);
            hasPositions = false;
            next.accept(new Batch(rows, count, keys, values, origins));
            cursor.leave();
        }
    }

    private final class Keys implements Batch.Columns {
        @Override
        public Column get(int index, int[] rows, int count) {
            load(rows, count);
            return positions;
        }

        @Override
        public void load(int[] rows, int count) {
            for (int i = 0; !hasPositions && i < count; i++) {
                positions.numbers[rows[i]] = reader.key(rows[i]);
            }
            hasPositions = true;
        }
    }

    private final class Values implements Batch.Columns {
        @Override
        public Column get(int index, int[] rows, int count) throws IOException {
            // The last column stays null, since no row of a file is.
            if (decoded[index] == null && index < decoded.length - 1) {
                decoded[index] = decode(index, rows, count);
            }
            return decoded[index];
        }

        @Override
        public void load(int[] rows, int count) throws IOException {
            BitSet all = components.components();
            for (int i = all.nextSetBit(0); i >= 0; i = all.nextSetBit(i + 1)) {
                get(i, rows, count);
            }
        }
    }

    private final class Origins implements Cursor.Origins {
        @Override
        public Object place(int row) {
            return file;
        }

        @Override
        public long offset(int row) {
            return reader.offset(row);
        }

        @Override
        public long position(int row) {
            return reader.key(row);
        }
    }
}
