package io.rondo.engine.data.loop;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * How objects get into a single column and out of it, where no generated class can do that. Null stays null.
 *
 * @param codec encodes what the column holds
 */
record CodedColumn(Codec<Object> codec, UnaryOperator<Object> into, UnaryOperator<Object> outOf)
        implements Shape.Coded {
    static CodedColumn ofEncodings(Codec<Object> values) {
        ByteOutput out = new ByteOutput(64);
        UnaryOperator<Object> encode = value -> {
            out.position = 0;
            values.write(value, out);
            return Arrays.copyOf(out.bytes, out.position);
        };
        return new CodedColumn(
                Codecs.value(DataType.of(byte[].class)),
                encode,
                bytes -> Copies.detached(values.decode((byte[]) bytes)));
    }

    @Override
    public RowGetter getter() {
        return new RowGetter() {
            private Object[] objects;

            @Override
            public void bind(Column[] columns) {
                objects = columns[0].objects;
            }

            @Override
            public boolean isNull(int row) {
                return objects[row] == null;
            }

            @Override
            public Object get(int row) {
                return objects[row] == null ? null : outOf.apply(objects[row]);
            }
        };
    }

    @Override
    public RowSetter setter() {
        return new RowSetter() {
            private Object[] objects;

            @Override
            protected void bindArrays(Column[] columns) {
                objects = columns[0].objects;
            }

            @Override
            public void set(int row, Object value) {
                objects[row] = value == null ? null : into.apply(value);
            }
        };
    }
}
