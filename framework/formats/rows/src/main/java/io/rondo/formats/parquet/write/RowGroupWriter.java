package io.rondo.formats.parquet.write;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.resources.ConnectorMemory;
import io.rondo.formats.file.RefusedRow;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.row.RowType;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * Collects rows by column, and writes them whenever they fill a row group. Pages and row groups end only at fixed rows
 * of the file, so its bytes do not depend on how the rows were cut into batches.
 */
public final class RowGroupWriter implements RowEncoding.Rows {
    /** Few, since a row may be of any size. */
    public static final int ROWS_BETWEEN_CHECKS = 16;
    /** Rows that compress to almost nothing would else make one group, which can be neither split nor skipped. */
    private static final int MAX_GROUP_ROWS = 1 << 20;

    /** A value counts as long if fewer than these fit into the heap. */
    private static final int LONG_VALUES_IN_HEAP = 16;

    /** Lent cores encode the pages of several columns at once, unless a value has more bytes than this. */
    private static final int MAX_SHARED_VALUE = 1 << 20;

    private final List<FileField> schemaFields;
    private final long groupBytes;
    private final ChunkWriter[] columns;
    private final Shredder[] fields;
    private final FileLayout file;
    private final OutputStream out;

    /** Null unless the rows are a piece of a file. */
    private final OutputStream notes;

    private final PageCompressor compressor;
    private final Runnable releaseMemory;
    private final List<ChunkWriter> ending = new ArrayList<>();
    private int groupRows;

    /** @param groupBytes the memory at which a row group is complete */
    public RowGroupWriter(RowType<?> type, String compression, long groupBytes, OutputStream out) throws IOException {
        this(type.javaClass().getSimpleName(), FileField.of(type), compression, groupBytes, out);
    }

    /** For the fields of a table. A nested record may be given as the array of its values. */
    public RowGroupWriter(
            String name, List<FileField> schemaFields, String compression, long groupBytes, OutputStream out)
            throws IOException {
        this(name, schemaFields, compression, groupBytes, out, null);
        FileLayout.writeHead(out);
    }

    /** Writes only row groups, and at the end a note on them. */
    public static RowGroupWriter ofPiece(
            RowType<?> type, String compression, long groupBytes, OutputStream out, OutputStream notes) {
        return new RowGroupWriter(
                type.javaClass().getSimpleName(), FileField.of(type), compression, groupBytes, out, notes);
    }

    private RowGroupWriter(
            String name,
            List<FileField> schemaFields,
            String compression,
            long groupBytes,
            OutputStream out,
            OutputStream notes) {
        this.out = out;
        this.notes = notes;
        this.schemaFields = schemaFields;
        this.groupBytes = groupBytes;
        Schema schema = new Schema(name, schemaFields);
        compressor = new PageCompressor(compression);
        columns = new ChunkWriter[schema.leaves.size()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = ChunkWriter.of(schema.leaves.get(i), compressor);
        }
        Iterator<ChunkWriter> inOrder = Arrays.asList(columns).iterator();
        fields = new Shredder[schemaFields.size()];
        for (int i = 0; i < fields.length; i++) {
            fields[i] = new Shredder(schemaFields.get(i), inOrder, 0);
        }
        file = new FileLayout(schema, compressor.codec);
        releaseMemory = ConnectorMemory.reserve(groupBytes + groupBytes / 4); // its buffers grow in steps
    }

    @Override
    public void write(Column[] components, int[] rows, int count) throws IOException {
        try {
            addAll(components, rows, count);
        } catch (OutOfMemoryError e) {
            throw explained(e);
        }
    }

    /** A value is held several times on its way into a page, so one that could be read may be too long to be written. */
    private RuntimeException explained(OutOfMemoryError e) {
        for (ChunkWriter column : columns) {
            if (column.longest > Runtime.getRuntime().maxMemory() / LONG_VALUES_IN_HEAP) {
                return new IllegalStateException(
                        "A value of " + (column.longest >> 20) + " MiB in the column "
                                + String.join(".", column.leaf.path())
                                + " is too large to be written as Parquet with this heap. Raise the heap to eight times its size.",
                        e);
            }
        }
        throw e;
    }

    private void addAll(Column[] components, int[] rows, int count) throws IOException {
        for (int from = 0, end; from < count; from = end) {
            end = count < ROWS_BETWEEN_CHECKS ? count : Math.min(count, from + rowsUntilFull());
            boolean atOnce = end - from > ROWS_BETWEEN_CHECKS && hasRoom(components, rows, from, end);
            for (int at = from, to; at < end; at = to) {
                to = atOnce ? end : Math.min(end, at + ROWS_BETWEEN_CHECKS - groupRows % ROWS_BETWEEN_CHECKS);
                add(components, rows, at, to);
                groupRows += to - at;
                if (groupRows % ROWS_BETWEEN_CHECKS == 0) {
                    settle();
                }
            }
        }
    }

    /** The rows after which their number alone ends a page or the row group, or else at least one. */
    private int rowsUntilFull() {
        int rows = MAX_GROUP_ROWS - groupRows;
        for (ChunkWriter column : columns) {
            rows = Math.min(rows, column.entriesLeft());
        }
        return Math.max(1, rows);
    }

    /** Whether the bytes of these rows are certain to fill no page and no row group, so that they need no checks. */
    private boolean hasRoom(Column[] components, int[] rows, int from, int to) {
        long room = groupBytes;
        for (int i = 0; i < fields.length && room > 0; i++) {
            room -= fields[i].column == null ? room : fields[i].column.memoryWith(components[i], rows, from, to);
        }
        return room > 0;
    }

    @Override
    public boolean takesCompact() {
        return true;
    }

    /** After a bad value, the other columns are searched for one in an earlier row. */
    private void add(Column[] components, int[] rows, int from, int to) {
        RefusedRow first = null;
        for (int i = 0; i < fields.length; i++) {
            try {
                add(fields[i], components[i], rows, from, first == null ? to : first.index());
            } catch (RefusedRow e) {
                first = e.in(schemaFields.get(i).name());
            }
        }
        if (first != null) {
            throw first;
        }
    }

    private static void add(Shredder field, Column component, int[] rows, int from, int to) {
        if (field.column != null) {
            field.column.add(component, rows, from, to);
            return;
        }
        for (int i = from; i < to; i++) {
            try {
                field.add(component.objects[rows[i]], 0, 0);
            } catch (RuntimeException e) {
                throw new RefusedRow(i, e);
            }
        }
    }

    /** With many columns it is the open pages that fill the memory, so the group goes on if ending them frees half. */
    private void settle() throws IOException {
        if (groupRows == MAX_GROUP_ROWS || (endPages(false) >= groupBytes && endPages(true) >= groupBytes / 2)) {
            writeGroup();
        }
    }

    /** Ends all open pages, or those that are full. Returns the memory that the group then takes. */
    private long endPages(boolean all) throws IOException {
        for (ChunkWriter column : columns) {
            if (all || column.pageIsFull()) {
                if (compressor.allowsThreads() && column.longest <= MAX_SHARED_VALUE) {
                    ending.add(column);
                } else {
                    column.endPage(groupRows);
                }
            }
        }
        if (!ending.isEmpty()) {
            IdleCores.current().forEach(ending.size(), i -> ending.get(i).endPage(groupRows));
            ending.clear();
        }
        long memory = 0;
        for (ChunkWriter column : columns) {
            memory += column.memory();
        }
        return memory;
    }

    private void writeGroup() throws IOException {
        List<WrittenChunk> chunks = new ArrayList<>();
        for (ChunkWriter column : columns) {
            chunks.add(column.writeTo(out));
        }
        file.add(new FileLayout.Group(groupRows, chunks));
        compressor.store.clear();
        groupRows = 0;
    }

    @Override
    public void finish() throws IOException {
        try {
            if (groupRows > 0) {
                writeGroup();
            }
        } catch (OutOfMemoryError e) {
            throw explained(e);
        }
        if (notes == null) {
            file.writeTail(out);
        } else {
            file.writeNote(notes);
        }
        releaseMemory.run();
    }

    /** The length of the row groups that are written. */
    public long writtenBytes() {
        return file.position();
    }

    /** Where each row group begins, once the file is finished. */
    public List<Long> groupStarts() {
        return file.groupStarts();
    }

    /** Of each column with an id, once the file is finished. */
    public List<ColumnMetrics> metrics() {
        return Arrays.stream(columns).map(ChunkWriter::metrics).toList();
    }
}
