package io.rondo.iceberg.read;

import io.rondo.formats.parquet.TableView;
import io.rondo.formats.row.RowType;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.iceberg.read.TableSplit.DeleteRange;
import io.rondo.iceberg.read.TableSplit.KeyColumn;
import io.rondo.iceberg.read.TableSplit.Piece;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Finds the rows that equality deletes name. If their keys fit into its memory, it keeps them for the next piece, which
 * often has the same. Otherwise it loads the smaller side in shares, and reads the other side once for each.
 */
final class EqualityDeletes {
    private final StorageIo files;
    private final boolean mapsNames;
    private final long memory = KeyIndex.memoryAmong(ManifestThreads.COUNT);
    private List<DeleteRange> loaded = List.of();
    private KeyIndex<Boolean> keys;

    /** The positions of a piece's rows with one key. */
    private record Positions(int first, Positions others) {}

    /** The keys of the piece, or of its deletes. */
    private interface Side {
        void read(StoredRows.Visitor visitor) throws IOException;
    }

    /** An index that is used and emptied whenever it is full. */
    private final class Shares<V> {
        private final int width;
        private final ManifestThreads.Work<KeyIndex<V>> use;
        private KeyIndex<V> index;
        private boolean divided;

        Shares(int width, long rows, ManifestThreads.Work<KeyIndex<V>> use) {
            this.width = width;
            this.use = use;
            this.index = new KeyIndex<>(width, Math.min(rows, memory / KeyIndex.ENTRY_BYTES));
        }

        void load(Side side, Function<StoredBatch, KeyIndex.Merger<V>> values) throws IOException {
            side.read(batch -> {
                if (index.bytes() > memory) {
                    use.on(index);
                    index = new KeyIndex<>(width, memory / KeyIndex.ENTRY_BYTES);
                    divided = true;
                }
                index.add(batch, digest -> true, values.apply(batch));
            });
            use.on(index);
        }
    }

    EqualityDeletes(StorageIo files, boolean mapsNames) {
        this.files = files;
        this.mapsNames = mapsNames;
    }

    void addTo(BitSet deleted, Piece piece) throws IOException {
        Map<List<KeyColumn>, List<DeleteRange>> byColumns = piece.deletes().stream()
                .filter(range -> !range.equalOn().isEmpty())
                .collect(Collectors.groupingBy(DeleteRange::equalOn));
        for (List<DeleteRange> ranges : byColumns.values()) {
            addTo(deleted, piece, ranges);
        }
    }

    private void addTo(BitSet deleted, Piece piece, List<DeleteRange> ranges) throws IOException {
        List<KeyColumn> columns = ranges.get(0).equalOn();
        Side rows = visitor -> read(piece, columns, visitor);
        Side deletes = visitor -> read(ranges, visitor);
        ManifestThreads.Work<KeyIndex<Boolean>> apply =
                index -> rows.read(batch -> index.find(batch, (row, present) -> deleted.set(batch.position(row))));
        if (ranges.equals(loaded)) {
            apply.on(keys);
            return;
        }
        loaded = List.of();
        keys = null;
        long count = ranges.stream().mapToLong(DeleteRange::rows).sum();
        if (count * KeyIndex.ENTRY_BYTES > memory && piece.fileRows() < count) {
            new Shares<Positions>(
                            columns.size(),
                            piece.fileRows(),
                            index -> deletes.read(batch -> index.find(batch, (row, found) -> {
                                for (Positions each = found; each != null; each = each.others) {
                                    deleted.set(each.first);
                                }
                            })))
                    .load(rows, batch -> (row, others) -> new Positions(batch.position(row), others));
            return;
        }
        Shares<Boolean> shares = new Shares<>(columns.size(), count, apply);
        shares.load(deletes, batch -> (row, present) -> true);
        if (!shares.divided) {
            loaded = ranges;
            keys = shares.index;
        }
    }

    private void read(List<DeleteRange> ranges, StoredRows.Visitor visitor) throws IOException {
        for (DeleteRange range : ranges) {
            Piece all =
                    new Piece(range.location(), 0, range.length(), range.length(), range.rows(), List.of(), List.of());
            read(all, range.equalOn(), visitor);
        }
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
