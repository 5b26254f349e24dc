package io.rondo.engine.executed.table;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.RowSetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.List;
import java.util.Optional;

/** Encodes a column of records, as a join's result has for each side, with a column for each of their components. For one thread. */
final class NestedColumns {
    private final Schema schema;
    private final Chunks chunks;
    private final Column[] columns;
    private final RowSetter setter;
    private final RowGetter getter;
    private final ColumnBuffer decoded;

    private NestedColumns(Shape shape) {
        this.schema = new Schema(List.of(Shape.NOTHING, shape));
        this.chunks = new Chunks(schema);
        this.columns = shape.allocate(Column.BATCH_ROWS);
        this.setter = shape.setter();
        this.getter = shape.getter();
        this.decoded = new ColumnBuffer(shape.width(), Column.BATCH_ROWS);
    }

    /** Empty unless it is a plain record of simple values and of such records. */
    static Optional<NestedColumns> of(Class<?> type) {
        return NestedWeights.of(type)
                .map(any -> Shape.of(type))
                .filter(Shape::isRecord)
                .map(NestedColumns::new);
    }

    /** Returns the memory that the records take once they are decoded. */
    long write(Object[] records, int[] rows, int from, int count, ByteOutput out) {
        columns[columns.length - 1] = null; // until a record is null
        setter.bind(columns, Column.BATCH_ROWS);
        for (int i = 0; i < count; i++) {
            setter.set(i, records[rows[from + i]]);
        }
        long before = chunks.objectBytes();
        ByteView chunk = chunks.encode(columns, Column.ALL_ROWS, 0, count);
        out.writeLength(chunk.length);
        out.write(chunk.bytes, chunk.offset, chunk.length);
        return Schema.weighEncoded(count, 0) + (long) schema.arrayBytes() * count + chunks.objectBytes() - before;
    }

    void read(ByteInput in, Object[] records, int at, int count) {
        int length = in.readLength();
        chunks.decodeAlone(new ByteView().set(in.bytes, in.position, length), decoded);
        in.position += length;
        getter.bind(decoded.columns());
        for (int i = 0; i < count; i++) {
            records[at + i] = getter.get(i);
        }
    }
}
