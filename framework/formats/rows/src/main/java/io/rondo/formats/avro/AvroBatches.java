package io.rondo.formats.avro;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.BadRow;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.Decoder;

/**
 * Reads a slice of an Avro file. A field is decoded as its row goes by if it is selected or could make the row bad, and
 * is skipped otherwise.
 */
final class AvroBatches extends ContainerReader implements SliceBatches {
    /** A key is the block's offset, shifted by this, plus the row's number in the block. No byte holds that many rows. */
    private static final int ROW_BITS = 20;

    /** A batch ends when its rows take this many bytes in their decompressed blocks. */
    private static final int BATCH_BYTES = 1 << 20;

    /** Decodes a value of the file's schema into a row of the columns. It passes a bad row whole before it throws. */
    private interface RowReader {
        void read(Decoder in, int row) throws IOException;
    }

    private final RecordLimit limit = RecordLimit.current();
    private final RowType<?> type;
    private final Column[] columns;
    private final long[] blocks = new long[Column.BATCH_ROWS];
    private final long[] rowsInBlock = new long[Column.BATCH_ROWS];
    private final BitSet nullRows = new BitSet();
    private BadRows badRows;
    private RowReader reader;

    /** That of the row which has just been decoded, or null. */
    private BadValue problem;

    private long rowsBeforeBatch;
    private int filled;
    private long batchBytes;

    AvroBatches(InputFile file, FileSlice slice, RowType<?> type) throws IOException {
        super(file, slice);
        this.type = type;
        columns = new Column[type.fields().size()];
        ValueReaders.of(schema(), type); // the shapes must fit, also those of fields that are not selected
    }

    @Override
    public void reportTo(BadRows taker) {
        badRows = taker;
    }

    @Override
    public boolean hasNullRows() {
        return schema().isNullable();
    }

    @Override
    public boolean isNull(int row) {
        return nullRows.get(row);
    }

    @Override
    public void select(BitSet selected) {
        BitSet fields = Refusals.ofFields(schema(), type);
        fields.or(selected);
        fields.stream().forEach(field -> columns[field] = Column.of(type.classOf(field), Column.BATCH_ROWS));
        if (schema().isUnion()) {
            List<RowReader> branches = schema().getTypes().stream()
                    .map(branch -> branch(branch, fields))
                    .toList();
            reader = (in, row) -> branches.get(in.readIndex()).read(in, row);
        } else {
            reader = branch(schema(), fields);
        }
    }

    /** A branch of a union need not fit as long as no row takes it. */
    private RowReader branch(Schema schema, BitSet fields) {
        if (schema.getType() == Schema.Type.NULL) {
            return (in, row) -> nullRows.set(row);
        }
        try {
            ValueReaders.of(schema, type);
            return record(schema.getFields(), fields);
        } catch (BadValue e) {
            return (in, row) -> {
                GenericDatumReader.skip(schema, in);
                throw e;
            };
        }
    }

    private RowReader record(List<Schema.Field> stored, BitSet fields) {
        int[] positions = AvroLayout.positionsIn(stored, type);
        int[] absent = fields.stream().filter(field -> positions[field] < 0).toArray();
        Object[] defaults = IntStream.of(absent).mapToObj(type::absent).toArray();
        Schema[] schemas = stored.stream().map(Schema.Field::schema).toArray(Schema[]::new);
        AvroColumn[] readers = new AvroColumn[schemas.length];
        fields.stream().filter(field -> positions[field] >= 0).forEach(field -> {
            int position = positions[field];
            readers[position] = new AvroColumn(
                    schemas[position], type.fields().get(field).type(), columns[field], fields.cardinality(), blocks());
        });
        return (in, row) -> {
            BadValue first = null;
            for (int i = 0; i < readers.length; i++) {
                try {
                    if (readers[i] == null) {
                        GenericDatumReader.skip(schemas[i], in);
                    } else {
                        readers[i].read(in, row);
                    }
                } catch (BadValue e) {
                    first = first != null ? first : e.in(stored.get(i).name());
                }
            }
            ValueReaders.throwIfAny(first);
            for (int i = 0; i < absent.length; i++) {
                columns[absent[i]].set(row, defaults[i]);
            }
        };
    }

    /** {@link #nextBatch} has reported the values that do not fit, which leaves the missing ones. */
    @Override
    public boolean mayBeBad(int field) {
        return columns[field] != null && !type.fields().get(field).type().nullable();
    }

    @Override
    public int nextBatch(int[] rows) {
        for (Column column : columns) {
            if (column != null) {
                column.nulls = null;
            }
        }
        batchBytes = 0;
        rowsBeforeBatch += filled;
        nullRows.clear();
        int count = 0;
        for (filled = 0; filled < Column.BATCH_ROWS && batchBytes < BATCH_BYTES && readRow(); filled++) {
            if (problem == null) {
                rows[count++] = filled;
            } else {
                badRows.add(filled, problem);
            }
        }
        return filled == 0 ? -1 : count;
    }

    private boolean readRow() {
        try {
            return next();
        } catch (IOException | RuntimeException | StackOverflowError e) { // a file may nest without end
            throw new BadRow(filled, e);
        } finally {
            blocks[filled] = offset();
            rowsInBlock[filled] = rowInBlock();
        }
    }

    @Override
    void decode(Decoder in) throws IOException {
        int before = blocks().remaining();
        if (before > limit.bytes()) {
            requireShortRow(before);
        }
        problem = null;
        try {
            reader.read(in, filled);
        } catch (BadValue e) {
            problem = e;
        }
        batchBytes += before - blocks().remaining();
    }

    /** Measures the next row before memory is taken for its values. */
    private void requireShortRow(int remaining) throws IOException {
        BinaryDecoder ahead = blocks().lookAhead();
        GenericDatumReader.skip(schema(), ahead);
        if (remaining - ahead.inputStream().available() > limit.bytes()) {
            throw new BadValue(limit.exceededBy("the row"));
        }
    }

    @Override
    public void decode(int field, int[] rows, int count) {}

    @Override
    public Column column(int field) {
        return columns[field];
    }

    @Override
    public long key(int row) {
        return (blocks[row] << ROW_BITS) + rowsInBlock[row];
    }

    @Override
    public long offset(int row) {
        return blocks[row];
    }

    @Override
    public long line(int row) {
        return rowsBeforeBatch + row + 1;
    }

    @Override
    public long lines() {
        return rowsBeforeBatch + filled;
    }

    @Override
    public String place(int row) {
        return place(blocks[row], rowsInBlock[row]);
    }
}
