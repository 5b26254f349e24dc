package io.rondo.iceberg.read;

import io.rondo.formats.parquet.TableView;
import io.rondo.formats.row.RowType;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.iceberg.read.TableSplit.DeleteRange;
import io.rondo.iceberg.read.TableSplit.KeyColumn;
import io.rondo.iceberg.read.TableSplit.Piece;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/** Finds the rows that equality deletes name. It keeps the keys of one piece for the next, which often has the same. */
final class EqualityDeletes {
    private final StorageIo files;
    private final boolean mapsNames;
    private List<DeleteRange> loaded = List.of();
    private KeyIndex<Boolean> keys;

    EqualityDeletes(StorageIo files, boolean mapsNames) {
        this.files = files;
        this.mapsNames = mapsNames;
    }

    void addTo(BitSet deleted, Piece piece) throws IOException {
        Map<List<KeyColumn>, List<DeleteRange>> byColumns = piece.deletes().stream()
                .filter(range -> !range.equalOn().isEmpty())
                .collect(Collectors.groupingBy(DeleteRange::equalOn));
        for (List<DeleteRange> ranges : byColumns.values()) {
            load(ranges);
            read(
                    piece,
                    ranges.get(0).equalOn(),
                    batch -> keys.find(batch, (row, present) -> deleted.set(batch.position(row))));
        }
    }

    private void load(List<DeleteRange> ranges) throws IOException {
        if (ranges.equals(loaded)) {
            return;
        }
        loaded = List.of();
        keys = new KeyIndex<>(
                ranges.get(0).equalOn().size(),
                ranges.stream().mapToLong(DeleteRange::rows).sum());
        for (DeleteRange range : ranges) {
            Piece all =
                    new Piece(range.location(), 0, range.length(), range.length(), range.rows(), List.of(), List.of());
            read(all, range.equalOn(), batch -> keys.add(batch, digest -> true, (row, present) -> true));
        }
        loaded = ranges;
    }

    private void read(Piece piece, List<KeyColumn> columns, StoredRows.Visitor visitor) throws IOException {
        RowType<Object[]> type = StoredRows.typeOf(columns.stream()
                .map(column -> NestedField.optional(
                        column.field().id(), column.field().name(), Types.fromPrimitiveString(column.type())))
                .toList());
        TableView view =
                PieceReader.view(columns.stream().map(KeyColumn::field).toList(), mapsNames, piece, new BitSet());
        StoredRows.read(files, piece, type, view, visitor);
    }
}
