package io.rondo.formats.parquet;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.formats.file.BadRow;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.parquet.Footer.RowGroup;
import io.rondo.formats.parquet.WantedRows.Run;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.parquet.CorruptDeltaByteArrays;
import org.apache.parquet.column.Encoding;

/**
 * Reads the row groups whose middle lies in a slice, as Hadoop and Spark do. A key is the row's number in the file,
 * from 0.
 */
final class ParquetBatches implements SliceBatches {
    /** Long rows come in smaller batches, of about this many bytes. */
    private static final long BATCH_BYTES = 4 << 20;

    private final InputFile file;
    private final FileSlice slice;
    private final RowType<?> type;
    private final RowFilter filter;
    private final Footer footer;

    /** By field; null if the file has no such column. */
    private final SchemaNode[] stored;

    /** By field: the value in all rows if the file has no such column. */
    private final Object[] absent;

    /** By the numbers of the rows in the file. */
    private final BitSet deleted;

    private final ColumnReader[] readers;

    /** By field; null until it is needed. */
    private final Column[] columns;

    /** The fields that the filter has had decoded for the whole batch. */
    private final BitSet tested;

    /** The rows of the batch that have been reported, or are deleted. */
    private final BitSet bad = new BitSet();

    /** The fields that are selected or tested. */
    private final BitSet used = new BitSet();

    /**
     * By row group, the fields that could make one of its rows bad; null if it is not read, and until the groups are
     * chosen.
     */
    private BitSet[] risky;

    /** By row group, the rows to read of one that is read. */
    private final List<List<Run>> runs = new ArrayList<>();

    /** Those of the current row group that have not been begun. */
    private Iterator<Run> runsLeft = Collections.emptyIterator();

    private Ranges ranges = Ranges.ALL;
    private long skippedRows;
    private BadRows badRows;
    private int nextGroup;
    private RowGroup group;
    private long groupOffset;
    private double storedRowBytes;
    private int batchRows;

    /** Numbers of rows in the file. */
    private long groupStart;

    private long groupEnd;
    private long runEnd;
    private long batchStart;
    private long batchEnd;

    /** Why the row at {@code batchEnd} could not be tested. */
    private Throwable failure;

    ParquetBatches(InputFile file, FileSlice slice, RowType<?> type, RowFilter filter, Optional<TableView> table)
            throws IOException {
        this.file = file;
        this.slice = slice;
        this.type = type;
        this.filter = filter;
        tested = filter.fields();
        footer = Footer.of(file, slice.length() < slice.fileLength());
        SchemaNode schema = table.isPresent() ? table.get().schema(footer.schema) : footer.schema;
        deleted = table.isPresent() ? table.get().deleted() : new BitSet();
        absent = new Object[type.fields().size()];
        int[] positions = schema.positionsOf(type, absent);
        stored = new SchemaNode[positions.length];
        readers = new ColumnReader[positions.length];
        columns = new Column[positions.length];
        for (int field = 0; field < positions.length; field++) {
            if (positions[field] >= 0) {
                stored[field] = schema.children.get(positions[field]);
                readers[field] = reader(stored[field], type.fields().get(field).type());
            }
        }
    }

    private ColumnReader reader(SchemaNode column, ColumnType wanted) {
        if (column.isColumn() && !column.isRepeated() && wanted instanceof ScalarType scalar && !pagesDepend(column)) {
            return new FlatColumn(file, column, new Conversion(column, scalar, column.name, this::report));
        }
        return AssembledColumn.of(file, footer, column, wanted, this::report);
    }

    private void report(int row, BadValue problem) {
        bad.set(row);
        if (key(row) >= deleted.length() || !deleted.get((int) key(row))) {
            badRows.add(row, problem);
        }
    }

    @Override
    public void reportTo(BadRows taker) {
        badRows = taker;
    }

    /** Old writers let a page's first value share bytes with the page before it (PARQUET-246). The library knows which. */
    private boolean pagesDepend(SchemaNode column) {
        for (RowGroup each : footer.groups) {
            if (each.rows() > 0 && each.chunks()[column.leaf].hasPrefixes) {
                return CorruptDeltaByteArrays.requiresSequentialReads(footer.createdBy, Encoding.DELTA_BYTE_ARRAY);
            }
        }
        return false;
    }

    @Override
    public void select(BitSet fields) {
        used.or(fields);
        used.or(tested);
    }

    @Override
    public boolean mayBeBad(int field) {
        return risky[nextGroup - 1].get(field);
    }

    @Override
    public int nextBatch(int[] rows) throws IOException {
        batchStart = batchEnd;
        if (failure != null) {
            throw new BadRow(0, failure);
        } else if (batchStart == runEnd && !nextRun()) {
            return -1;
        }
        int count = (int) Math.min(batchRows, runEnd - batchStart);
        bad.clear();
        System.arraycopy(Column.ALL_ROWS, 0, rows, 0, count);
        for (int field = tested.nextSetBit(0); field >= 0; field = tested.nextSetBit(field + 1)) {
            try {
                read(field, rows, count);
            } catch (BadRow e) {
                count = e.row();
                failure = e.getCause();
            }
        }
        batchEnd = batchStart + count;
        if (batchStart < deleted.length()) {
            bad.or(deleted.get((int) batchStart, (int) Math.min(batchEnd, deleted.length())));
        }
        count = withoutBad(rows, count);
        return tested.isEmpty() ? count : filter.rows().keep(columns, rows, count);
    }

    private int withoutBad(int[] rows, int count) {
        if (bad.isEmpty()) {
            return count;
        }
        int kept = 0;
        for (int row = bad.nextClearBit(0); row < count; row = bad.nextClearBit(row + 1)) {
            rows[kept++] = row;
        }
        return kept;
    }

    private boolean nextRun() throws IOException {
        if (!runsLeft.hasNext() && !nextGroup()) {
            return false;
        }
        Run run = runsLeft.next();
        batchStart = groupStart + run.start();
        runEnd = groupStart + run.end();
        return true;
    }

    private boolean nextGroup() throws IOException {
        if (nextGroup == 0) {
            chooseGroups();
            announceGroups();
        }
        while (nextGroup < footer.groups.size()) {
            RowGroup next = footer.groups.get(nextGroup++);
            batchStart = groupEnd;
            groupEnd += next.rows();
            if (risky[nextGroup - 1] != null) {
                open(next, risky[nextGroup - 1]);
                runsLeft = runs.get(nextGroup - 1).iterator();
                return true;
            }
        }
        batchStart = groupEnd;
        batchEnd = groupEnd;
        runEnd = groupEnd;
        return false;
    }

    @Override
    public void skipOutside(Ranges accepted) {
        ranges = accepted;
    }

    @Override
    public long skippedRows() throws IOException {
        if (!ranges.isAll()) {
            chooseGroups();
        }
        return skippedRows;
    }

    /** Finds the row groups to read, and their rows. */
    private void chooseGroups() throws IOException {
        if (risky != null) {
            return;
        }
        BitSet[] found = new BitSet[footer.groups.size()];
        runs.clear();
        for (int number = 0; number < found.length; number++) {
            RowGroup each = footer.groups.get(number);
            if (each.rows() > 0
                    && isInSlice(each)
                    && (tested.isEmpty() || filter.group().test(statistics(each)))) {
                found[number] = riskyFields(each);
            }
            runs.add(found[number] == null ? List.of() : List.of(new Run(0, each.rows())));
        }
        if (!ranges.isAll()) {
            skippedRows = narrow(found);
        }
        risky = found;
    }

    /**
     * Takes what the ranges rule out from the groups and their runs, and returns the number of these rows. A group that
     * may have a bad row stays whole.
     */
    private long narrow(BitSet[] found) throws IOException {
        WantedRows wanted = new WantedRows(file, footer, type, stored, absent, ranges);
        proveByDictionaries(wanted, found);
        BitSet candidates = new BitSet();
        List<ByteRange> indexes = new ArrayList<>();
        for (int number = 0; number < found.length; number++) {
            if (found[number] != null && found[number].isEmpty() && wanted.mayBeIn(footer.groups.get(number))) {
                candidates.set(number);
                indexes.addAll(wanted.indexes(footer.groups.get(number)));
            }
        }
        if (!indexes.isEmpty()) {
            file.willRead(indexes);
        }
        long skipped = 0;
        long first = 0;
        for (int number = 0; number < found.length; number++) {
            RowGroup each = footer.groups.get(number);
            if (found[number] != null && found[number].isEmpty()) {
                runs.set(number, candidates.get(number) ? wanted.in(each) : List.of());
                found[number] = runs.get(number).isEmpty() ? null : found[number];
                skipped += rowsAmong(first, first + each.rows());
                for (Run run : runs.get(number)) {
                    skipped -= rowsAmong(first + run.start(), first + run.end());
                }
            }
            first += each.rows();
        }
        return skipped;
    }

    private void proveByDictionaries(WantedRows wanted, BitSet[] found) {
        List<Integer> provable = new ArrayList<>();
        for (int number = 0; number < found.length; number++) {
            List<ByteRange> chunks = found[number] == null || found[number].isEmpty()
                    ? List.of()
                    : wanted.dictionaries(footer.groups.get(number), found[number]);
            if (!chunks.isEmpty()) {
                file.willRead(chunks);
                provable.add(number);
            }
        }
        for (int number : provable) {
            wanted.prove(footer.groups.get(number), found[number]);
        }
    }

    @Override
    public Set<String> checkedColumns() {
        return Arrays.stream(risky)
                .filter(Objects::nonNull)
                .flatMapToInt(BitSet::stream)
                .mapToObj(field -> type.fields().get(field).name())
                .collect(Collectors.toSet());
    }

    /** Deleted rows do not count. */
    private long rowsAmong(long from, long to) {
        return to - from - deletedAmong(from, to);
    }

    private long deletedAmong(long from, long to) {
        return from < deleted.length()
                ? deleted.get((int) from, (int) Math.min(to, deleted.length())).cardinality()
                : 0;
    }

    /** Tells the file which chunks are needed. */
    private void announceGroups() throws IOException {
        for (int number = 0; number < risky.length; number++) {
            if (risky[number] != null) {
                List<ByteRange> chunks = new ArrayList<>();
                for (int field = 0; field < readers.length; field++) {
                    if (readers[field] != null && (used.get(field) || risky[number].get(field))) {
                        addChunks(footer.groups.get(number), stored[field], chunks);
                    }
                }
                file.willRead(chunks);
            }
        }
    }

    private BitSet riskyFields(RowGroup of) throws IOException {
        BitSet fields = new BitSet();
        for (int field = 0; field < readers.length; field++) {
            if (readers[field] == null) {
                fields.set(
                        field,
                        absent[field] == null
                                && !type.fields().get(field).type().nullable());
                continue;
            }
            for (Risk risk : readers[field].risks()) {
                if (risk.existsIn(footer, of)) {
                    fields.set(field);
                }
            }
        }
        return fields;
    }

    private void addChunks(RowGroup of, SchemaNode node, List<ByteRange> chunks) {
        if (node.isColumn()) {
            chunks.add(Pages.range(of.chunks()[node.leaf], file));
        }
        for (SchemaNode child : node.children) {
            addChunks(of, child, chunks);
        }
    }

    private boolean isInSlice(RowGroup next) {
        long middle = next.start() + next.bytes() / 2;
        if (middle < 0 || middle >= file.length()) {
            throw new BadValue("it is damaged: a row group lies outside of the file");
        }
        return middle >= slice.start() && middle - slice.start() < slice.length();
    }

    private ChunkStatistics[] statistics(RowGroup next) throws IOException {
        ChunkStatistics[] statistics = new ChunkStatistics[stored.length];
        for (int field = tested.nextSetBit(0); field >= 0; field = tested.nextSetBit(field + 1)) {
            SchemaNode column = stored[field];
            if (column != null && column.isColumn() && !column.isRepeated()) {
                statistics[field] = ChunkStatistics.of(footer, next.chunks()[column.leaf], column);
            }
        }
        return statistics;
    }

    private void open(RowGroup next, BitSet checked) {
        group = next;
        groupOffset = next.start();
        storedRowBytes = (double) next.bytes() / (double) next.rows();
        groupStart = batchStart;
        long bytes = 0;
        for (int field = 0; field < readers.length; field++) {
            boolean needed = used.get(field) || checked.get(field);
            if (needed && columns[field] == null) {
                columns[field] = newColumn(field);
            }
            if (needed && readers[field] != null) {
                readers[field].open(next);
                bytes += uncompressedBytes(stored[field]);
            }
        }
        long rowBytes = Math.max(1, bytes / next.rows());
        batchRows = (int) Math.max(1, Math.min(Column.BATCH_ROWS, BATCH_BYTES / rowBytes));
    }

    private Column newColumn(int field) {
        Column column = Column.of(type.classOf(field), Column.BATCH_ROWS);
        for (int row = 0; stored[field] == null && row < Column.BATCH_ROWS; row++) {
            column.set(row, absent[field]);
        }
        return column;
    }

    private long uncompressedBytes(SchemaNode node) {
        long bytes = node.isColumn() ? group.chunks()[node.leaf].uncompressedBytes : 0;
        for (SchemaNode child : node.children) {
            bytes += uncompressedBytes(child);
        }
        return bytes;
    }

    @Override
    public void decode(int field, int[] rows, int count) {
        if (!tested.get(field)) {
            read(field, rows, count);
        }
    }

    private void read(int field, int[] rows, int count) {
        if (count > 0 && stored[field] != null) {
            readers[field].read(batchStart - groupStart, rows, count, columns[field]);
        } else if (absent[field] instanceof byte[] bytes) { // rows must not share what can be changed
            for (int i = 0; i < count; i++) {
                columns[field].set(rows[i], bytes.clone());
            }
        }
    }

    @Override
    public Column column(int field) {
        return columns[field];
    }

    @Override
    public long key(int row) {
        return batchStart + row;
    }

    /** A row has no one place in the file, so progress is estimated from its share of the row group. */
    @Override
    public long offset(int row) {
        long estimate = groupOffset + (long) (storedRowBytes * (double) (key(row) - groupStart));
        return Math.max(slice.start(), Math.min(estimate, slice.start() + slice.length()));
    }

    @Override
    public String place(int row) {
        return "row " + (key(row) + 1);
    }

    @Override
    public void close() {}
}
