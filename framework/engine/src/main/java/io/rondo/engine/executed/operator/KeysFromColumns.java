package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.KeyPart;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.List;

/** Makes normalised keys whose parts lie in columns, without an object for a key. For one thread. */
final class KeysFromColumns {
    private final Part[] parts;
    private final Column normalised = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);

    private static final class Part {
        final KeyPart encoding;
        final Class<?> type;

        /** Null if the part is one column. A record is built from its columns, and then encoded. */
        final RowGetter objects;

        Column column;

        Part(KeyPart encoding, Shape shape) {
            this.encoding = encoding;
            this.type = shape.type();
            this.objects = shape.isRecord() || shape.width() != 1 ? shape.getter() : null;
        }

        void bind(Column[] columns) {
            if (objects == null) {
                column = columns[0];
            } else {
                objects.bind(columns);
            }
        }

        void write(int row, ByteOutput out) {
            if (objects == null) {
                encoding.write(column, row, type, out);
            } else {
                encoding.write(objects.get(row), out);
            }
        }
    }

    /** @param shapes those of the keys' {@linkplain KeyPart#of parts} */
    KeysFromColumns(Codec<Object> keys, List<Shape> shapes) {
        List<KeyPart> encodings = KeyPart.of(keys);
        this.parts = new Part[encodings.size()];
        Arrays.setAll(parts, i -> new Part(encodings.get(i), shapes.get(i)));
    }

    /** Returns the keys in the rows of a batch, valid until the next call. It is given the columns of each part. */
    Column of(Batch batch, Cursor cursor, Column[]... columns) {
        for (int i = 0; i < parts.length; i++) {
            parts[i].bind(columns[i]);
        }
        ByteOutput out = normalised.packed;
        out.position = 0;
        batch.enter(cursor);
        for (int i = 0; i < batch.count(); i++) {
            int row = batch.rows()[i];
            int start = out.position;
            cursor.row = row;
            for (Part part : parts) {
                part.write(row, out);
            }
            normalised.numbers[row] = Column.span(start, out.position);
        }
        return normalised;
    }
}
