package io.rondo.engine.data.loop;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;

/** Encodes keys into a {@linkplain Column#packed packed} column, so that no object is made or kept for a row. */
record PackedKeys(Codec<Object> codec) implements Shape.Coded {
    @Override
    public RowGetter getter() {
        return new RowGetter() {
            private Column keys;

            @Override
            public void bind(Column[] columns) {
                keys = columns[0];
            }

            @Override
            public Object get(int row) {
                return codec.decode(
                        Arrays.copyOfRange(keys.packed.bytes, keys.start(row), keys.start(row) + keys.length(row)));
            }
        };
    }

    /** It must be given the rows of each batch in their order, from row 0 on. */
    @Override
    public RowSetter setter() {
        return new RowSetter() {
            private final ByteOutput out = new ByteOutput(256);
            private long[] spans;

            @Override
            protected void bindArrays(Column[] columns) {
                spans = columns[0].numbers;
                columns[0].packed = out;
            }

            @Override
            public void set(int row, Object key) {
                int start = row == 0 ? 0 : out.position;
                out.position = start;
                codec.write(key, out);
                spans[row] = Column.span(start, out.position);
            }
        };
    }
}
