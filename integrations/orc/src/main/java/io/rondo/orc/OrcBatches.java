package io.rondo.orc;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.shape.Shape;
import io.rondo.orc.VectorReaders.VectorReader;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import org.apache.hadoop.hive.ql.exec.vector.VectorizedRowBatch;
import org.apache.orc.Reader;
import org.apache.orc.RecordReader;
import org.apache.orc.StripeInformation;
import org.apache.orc.TypeDescription;

/** Reads the stripes that begin in a slice. A column is read if it is selected or could make a row bad. A key is the row's number. */
final class OrcBatches implements SliceBatches {
    private final Reader file;
    private final FileSlice slice;
    private final RowType<?> type;
    private final int[] positions;
    private final VectorReader[] readers;
    private final Column[] columns;
    private final BitSet mayBeBad = new BitSet();
    private final VectorizedRowBatch batch;

    /** By the ids of the file's types. */
    private final boolean[] included;

    /** The rows of the file before this slice, and in it. */
    private final long firstRow;

    private final long sliceRows;
    private long rowsBeforeBatch;
    private RecordReader stripes;
    private BadRows badRows;

    OrcBatches(Reader file, FileSlice slice, RowType<?> type) {
        this.file = file;
        this.slice = slice;
        this.type = type;
        TypeDescription schema = file.getSchema();
        positions = type.positionsIn(schema.getFieldNames());
        readers = VectorReaders.ofFields(schema, type, positions);
        columns = new Column[positions.length];
        included = new boolean[schema.getMaximumId() + 1];
        batch = schema.createRowBatch(Column.BATCH_ROWS);
        firstRow = rowsBefore(slice.start());
        sliceRows = rowsBefore(slice.start() + slice.length()) - firstRow;
        for (int field = 0; field < positions.length; field++) {
            mayBeBad.set(
                    field,
                    positions[field] < 0
                            ? type.refusesAbsent(field)
                            : !takesAll(
                                    type.fields().get(field).type(),
                                    schema.getChildren().get(positions[field])));
        }
    }

    private long rowsBefore(long offset) {
        return file.getStripes().stream()
                .filter(stripe -> stripe.getOffset() < offset)
                .mapToLong(StripeInformation::getNumberOfRows)
                .sum();
    }

    private static boolean takesAll(ColumnType wanted, TypeDescription stored) {
        return wanted instanceof ScalarType scalar
                && scalar.nullable()
                && stored.getCategory().isPrimitive()
                && scalar.takesAll(((Shape.Scalar) OrcShape.of(stored)).type());
    }

    @Override
    public void reportTo(BadRows taker) {
        badRows = taker;
    }

    @Override
    public boolean mayBeBad(int field) {
        return mayBeBad.get(field);
    }

    @Override
    public void select(BitSet fields) {
        included[0] = true;
        for (int field = 0; field < columns.length; field++) {
            if (fields.get(field) || mayBeBad(field)) {
                columns[field] = Column.of(type.classOf(field), Column.BATCH_ROWS);
                if (positions[field] >= 0) {
                    TypeDescription stored = file.getSchema().getChildren().get(positions[field]);
                    Arrays.fill(included, stored.getId(), stored.getMaximumId() + 1, true);
                }
            }
        }
    }

    @Override
    public int nextBatch(int[] rows) throws IOException {
        rowsBeforeBatch += batch.size;
        batch.size = 0;
        if (rowsBeforeBatch >= sliceRows) {
            return -1;
        }
        if (stripes == null) {
            stripes = file.rows(
                    file.options().range(slice.start(), slice.length()).include(included));
        }
        if (!stripes.nextBatch(batch)) {
            throw new BadValue("it has fewer rows than its footer says");
        }
        for (int row = 0; row < batch.size; row++) {
            rows[row] = row;
        }
        return batch.size;
    }

    @Override
    public void decode(int field, int[] rows, int count) {
        columns[field].nulls = null;
        for (int i = 0; i < count; i++) {
            try {
                columns[field].set(
                        rows[i],
                        positions[field] < 0
                                ? type.absent(field)
                                : readers[field].read(batch.cols[positions[field]], rows[i]));
            } catch (BadValue e) {
                badRows.add(
                        rows[i],
                        positions[field] < 0 ? e : e.in(type.fields().get(field).name()));
            }
        }
    }

    @Override
    public Column column(int field) {
        return columns[field];
    }

    @Override
    public long key(int row) {
        return firstRow + rowsBeforeBatch + row;
    }

    /** An estimate from the share of the slice's rows. */
    @Override
    public long offset(int row) {
        return slice.start() + (long) ((double) (rowsBeforeBatch + row) / Math.max(1, sliceRows) * slice.length());
    }

    @Override
    public String place(int row) {
        return "row " + line(row);
    }

    @Override
    public void close() throws IOException {
        try (file) {
            if (stripes != null) {
                stripes.close();
            }
        }
    }
}
