package io.rondo.iceberg.read;

import io.rondo.api.IllegalPlan;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.iceberg.read.TableSplit.Constant;
import io.rondo.iceberg.read.TableSplit.DeleteRange;
import io.rondo.iceberg.read.TableSplit.Field;
import io.rondo.iceberg.read.TableSplit.KeyColumn;
import io.rondo.iceberg.read.TableSplit.Piece;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;

/** Cuts large files at their row groups, packs small ones together, and refuses those that no task could read. */
final class SplitCutter {
    /** Limits the size of a split's description, in data files and delete files. */
    private static final int MAX_FILES = 1_000;

    /** A file whose row groups are not listed is cut no finer, as most pieces would have none. */
    private static final long MIN_BLIND_CUT = 1 << 20;

    private final Table table;
    private final StorageIo storages;
    private final long splitLength;
    private final Optional<MappedNames> mapping;
    private final List<Field> fields = new ArrayList<>();
    private final Map<Integer, Type> types = new HashMap<>();
    private final Map<Integer, KeyColumn> keyColumns = new HashMap<>();
    private final List<TableSplit> splits = new ArrayList<>();
    private final List<Piece> pieces = new ArrayList<>();
    private long bytes;
    private int files;

    /** @param columns those that the record names */
    SplitCutter(Table table, List<NestedField> columns, long splitLength) {
        this.table = table;
        this.storages = StorageIo.of(table);
        this.splitLength = splitLength;
        this.mapping = MappedNames.of(table);
        columns.forEach(this::addField);
    }

    private void addField(NestedField column) {
        fields.add(field(column, column.name()));
        if (column.type().isNestedType()) {
            column.type().asNestedType().fields().forEach(this::addField);
        }
    }

    private Field field(NestedField column, String name) {
        Type type = column.type();
        types.put(column.fieldId(), type);
        return new Field(
                column.fieldId(),
                name,
                mapping.map(names -> names.storedNames(column.fieldId())).orElse(List.of()),
                Value.of(type, column.initialDefault()),
                type.isNestedType() ? type.asNestedType().fields().size() : 0);
    }

    /** A column counts for a delete even after it was dropped, when another may have its name. */
    private KeyColumn keyColumn(int id) {
        NestedField column = Stream.concat(
                        Stream.of(table.schema()),
                        table.schemas().values().stream()
                                .sorted(Comparator.comparing(Schema::schemaId).reversed()))
                .map(schema -> schema.asStruct().field(id))
                .filter(found -> found != null && StoredScalars.of(found.type()).isPresent())
                .findFirst()
                .orElseThrow(() -> new IllegalPlan("The table has equality deletes on the column with the id " + id
                        + ", which is nested or of a type that Rondo cannot compare. Compact the table first, as with"
                        + " Spark's rewrite_data_files."));
        return new KeyColumn(field(column, "#" + id), column.type().toString());
    }

    void add(FileScanTask task) {
        addFile(LiveFile.of(task));
    }

    void addFile(LiveFile task) {
        DataFile file = task.file();
        requireReadable(file, FileFormat.PARQUET);
        List<DeleteRange> deletes = task.deletes().stream()
                .map(this::range)
                .sorted(Comparator.comparing(DeleteRange::location))
                .toList();
        if (!deletes.isEmpty() && file.recordCount() >= Integer.MAX_VALUE) {
            throw new IllegalPlan("The file " + file.location() + " has deletes, and more than 2 billion rows."
                    + " Rewrite it as smaller files.");
        }
        List<Constant> partition = partition(task);
        long length = file.fileSizeInBytes();
        long start = 0;
        for (long cut : cuts(file)) {
            if (cut - start >= splitLength && cut < length) {
                pack(new Piece(file.location(), start, cut - start, length, file.recordCount(), partition, deletes));
                start = cut;
            }
        }
        pack(new Piece(file.location(), start, length - start, length, file.recordCount(), partition, deletes));
    }

    /** Where a file may be cut. Any places give all rows once; those between row groups leave no task idle. */
    private List<Long> cuts(DataFile file) {
        List<Long> rowGroups = file.splitOffsets();
        if (rowGroups != null && !rowGroups.isEmpty()) {
            return rowGroups.subList(1, rowGroups.size());
        }
        long step = Math.max(MIN_BLIND_CUT, splitLength);
        return LongStream.rangeClosed(1, file.fileSizeInBytes() / step)
                .mapToObj(number -> number * step)
                .toList();
    }

    private DeleteRange range(DeleteFile file) {
        List<Integer> compared = file.content() == FileContent.EQUALITY_DELETES ? file.equalityFieldIds() : List.of();
        boolean vector = file.format() == FileFormat.PUFFIN;
        requireReadable(file, vector ? FileFormat.PUFFIN : FileFormat.PARQUET);
        return new DeleteRange(
                file.location(),
                vector,
                vector ? file.contentOffset() : 0,
                vector ? file.contentSizeInBytes() : file.fileSizeInBytes(),
                file.recordCount(),
                compared.stream()
                        .sorted()
                        .map(id -> keyColumns.computeIfAbsent(id, this::keyColumn))
                        .toList());
    }

    private static void requireReadable(ContentFile<?> file, FileFormat format) {
        if (file.format() != format) {
            throw new IllegalPlan("The table's file " + file.location() + " is in the format " + file.format()
                    + ", and Rondo reads only tables of Parquet. Rewrite it, as with Spark's rewrite_data_files.");
        } else if (file.keyMetadata() != null) {
            throw new IllegalPlan("The table's file " + file.location() + " is encrypted, which Rondo cannot read.");
        }
    }

    /** Files that were added from a Hive table lack the columns by which they are partitioned. */
    private List<Constant> partition(LiveFile task) {
        List<Constant> constants = new ArrayList<>();
        List<PartitionField> parts = task.spec().fields();
        for (int i = 0; i < parts.size(); i++) {
            int id = parts.get(i).sourceId();
            if (parts.get(i).transform().isIdentity() && types.containsKey(id)) {
                Type now = task.spec().partitionType().fields().get(i).type();
                boolean dropped = now.typeId() == Type.TypeID.UNKNOWN; // since the snapshot that is read
                Type type = dropped ? types.get(id) : now;
                constants.add(new Constant(
                        id, Value.of(type, task.file().partition().get(i, Object.class))));
            }
        }
        return constants;
    }

    private void pack(Piece piece) {
        if (bytes + piece.length() > splitLength || files >= MAX_FILES) {
            endSplit();
        }
        pieces.add(piece);
        bytes += piece.length();
        files += 1 + piece.deletes().size();
    }

    private void endSplit() {
        if (!pieces.isEmpty()) {
            boolean vendedKeys = pieces.stream().anyMatch(piece -> storages.hasKeyFor(piece.location()));
            splits.add(new TableSplit(fields, mapping.isPresent(), vendedKeys, List.copyOf(pieces)));
        }
        pieces.clear();
        bytes = 0;
        files = 0;
    }

    List<TableSplit> finish() {
        endSplit();
        return splits;
    }
}
