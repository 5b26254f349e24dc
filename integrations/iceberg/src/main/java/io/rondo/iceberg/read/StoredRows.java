package io.rondo.iceberg.read;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.formats.parquet.ParquetInput;
import io.rondo.formats.parquet.TableView;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.parquet.write.FileField;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.iceberg.read.TableSplit.Piece;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;

/** Reads some columns of a table's files without a record, in the types of {@link StoredScalars}. Thread-safe. */
public final class StoredRows {
    public interface Visitor {
        /** Gets only batches that have rows. */
        void accept(StoredBatch batch) throws IOException;
    }

    private final Table table;
    private final List<NestedField> columns;
    private final RowType<Object[]> type;

    /** @throws IllegalPlan if a column's type cannot be read so */
    public StoredRows(Table table, List<NestedField> columns) {
        this.table = table;
        this.columns = columns;
        this.type = typeOf(columns);
    }

    static RowType<Object[]> typeOf(List<NestedField> columns) {
        return RowType.untyped(columns.stream()
                .map(column -> new RowType.Field(
                        column.name(), column.name(), field(column).type(), false))
                .toList());
    }

    /** The column in a file that holds its values as they are read. */
    public static FileField field(NestedField column) {
        Type type = column.type();
        List<FileField> parts = type.isNestedType()
                ? type.asNestedType().fields().stream().map(StoredRows::field).toList()
                : List.of();
        ColumnType stored;
        if (type.isStructType()) {
            stored = typeOf(type.asStructType().fields());
        } else if (type.isListType()) {
            stored = new ListType(List.class, parts.get(0).type());
        } else if (type.isMapType() && parts.get(0).type() instanceof ScalarType key) {
            stored = new MapType(key, parts.get(1).type());
        } else {
            stored = StoredScalars.of(type)
                    .orElseThrow(() -> new IllegalPlan("Rondo can neither compare nor copy the" + " column "
                            + column.name() + " of type " + type + ". Use another engine."));
        }
        return new FileField(
                column.name(), stored, column.fieldId(), column.isRequired(), StoredScalars.fixedBytes(type), parts);
    }

    /** Reads the rows of a file that are not deleted. */
    public void read(LiveFile file, Visitor visitor) throws IOException {
        TableSplit split = whole(file);
        Piece piece = split.pieces().get(0);
        read(
                StorageIo.of(table),
                piece,
                type,
                PieceReader.view(split.fields(), split.mapsNames(), piece, deleted(split)),
                visitor);
    }

    /** The positions of a file's deleted rows. */
    public BitSet deleted(LiveFile file) throws IOException {
        return deleted(whole(file));
    }

    private BitSet deleted(TableSplit split) throws IOException {
        StorageIo files = StorageIo.of(table);
        return DeletedRows.of(split.pieces().get(0), files, new EqualityDeletes(files, split.mapsNames()));
    }

    private TableSplit whole(LiveFile file) {
        SplitCutter cutter = new SplitCutter(table, columns, Long.MAX_VALUE);
        cutter.addFile(file);
        return cutter.finish().get(0);
    }

    static void read(StorageIo files, Piece piece, RowType<Object[]> type, TableView view, Visitor visitor)
            throws IOException {
        FileSlice slice =
                new FileSlice(piece.location(), "", piece.start(), piece.length(), piece.fileLength(), List.of());
        try (RecordReader<Long, Object[]> reader =
                new ParquetInput<>(type, Where.ALL).through(view).open(PieceReader.open(files, slice), slice)) {
            StoredBatch batch = new StoredBatch((BatchReader) reader, type);
            while (batch.next()) {
                if (batch.count > 0) {
                    visitor.accept(batch);
                }
            }
        }
    }
}
