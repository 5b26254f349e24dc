package io.rondo.formats.avro;

import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.io.Encoder;

/** Writes the rows of one file. The datum that the library hands back to it is the array of columns. */
final class AvroRowWriter implements RowEncoding.RowByRow {
    private final RowType.Field[] fields;
    private final ValueWriter[] writers;
    private final DataFileWriter<Object> container;
    private int row;

    AvroRowWriter(RowType<?> type, CodecFactory codec, OutputStream out) throws IOException {
        fields = type.fields().toArray(new RowType.Field[0]);
        writers = AvroLayout.writersOfFields(type);
        ValueWriter ofRows = (components, encoder) -> encode((Column[]) components, encoder);
        container = new DataFileWriter<>(ofRows)
                .setCodec(codec)
                .create(AvroLayout.of(type).schema(), out);
    }

    @Override
    public void write(Column[] components, int next) throws IOException {
        row = next;
        try {
            container.append(components);
        } catch (DataFileWriter.AppendWriteException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private void encode(Column[] components, Encoder out) throws IOException {
        for (int i = 0; i < fields.length; i++) {
            Column column = components[i];
            try {
                if (column.numbers == null) {
                    writers[i].write(column.objects[row], out);
                } else if (column.isNull(row)) {
                    writers[i].write(null, out);
                } else {
                    encodeNumber(i, column.numbers[row], out);
                }
            } catch (BadValue e) {
                throw e.in(fields[i].name());
            }
        }
    }

    private void encodeNumber(int field, long number, Encoder out) throws IOException {
        ScalarType type = (ScalarType) fields[field].type();
        if (type.javaClass() == Character.class) {
            writers[field].write((char) number, out);
            return;
        }
        if (type.nullable()) {
            out.writeIndex(AvroLayout.PRESENT);
        }
        switch (type.kind()) {
            case BOOLEAN -> out.writeBoolean(number != 0);
            case FLOAT -> out.writeFloat(Float.intBitsToFloat((int) number));
            case DOUBLE -> out.writeDouble(Double.longBitsToDouble(number));
            default -> out.writeLong(number); // an int has the same encoding
        }
    }

    @Override
    public void finish() throws IOException {
        container.close();
    }
}
