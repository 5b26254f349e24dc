package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.SinkWriter;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.io.PartitionedWriter;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.reject.RefusingSink;
import io.rondo.engine.recorded.reject.RowText;
import io.rondo.formats.file.RefusedRow;
import io.rondo.formats.row.BadValue;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Table;

/**
 * Writes the data files of one attempt, one after the other, and a list of them. It holds no connection to the catalog.
 * Its receipt is empty if there was no row, and otherwise the table's UUID, the name of the list, and perhaps
 * {@link TaskSearches.Part#searched}.
 */
class AttemptWriter<R> implements SinkWriter<Object, R>, RefusingSink.Judge {
    final ColumnMapping columns;
    final TableTarget target;

    private final OpenFile.Format format;
    /** Of the keys of marked rows; null unless it is an upsert. */
    private final ColumnMapping markedColumns;

    private final OpenFile.Format markedFormat;
    private final JobFiles files;
    private final UUID table;
    private final UnaryOperator<Exception> worded;
    /** Has a random part, since two sinks of a table number their tasks alike. */
    private final String prefix;

    private String partition = "";
    private int begun;
    private long rows;
    private OpenFile file;
    private OpenFile marked;
    private DataOutputStream list;
    /** A row may be half written after a failure, so the attempt must fail even if the program catches the exception. */
    private Exception failure;

    private boolean prepared;

    AttemptWriter(TableTarget target, Table table, Attempt attempt, UnaryOperator<Exception> worded) {
        this.target = target;
        this.columns = target.columnsOf(table);
        this.format = OpenFile.Format.of(table, columns);
        this.markedColumns = target.upsert()
                .map(upsert -> upsert.marked(target.row(), table.schema()))
                .orElse(null);
        this.markedFormat = markedColumns == null ? null : OpenFile.Format.of(table, markedColumns);
        this.files = JobFiles.data(table, attempt.job());
        this.table = table.uuid();
        this.worded = worded;
        this.prefix = attempt.task() + "-" + attempt.number() + "-" + UUID.randomUUID() + "-" + JobFiles.stamp(table);
    }

    @Override
    public void write(Object key, R value) throws Exception {
        requireIntact();
        try {
            if (isMarked(checked(value))) {
                writeMarked(value);
                return;
            }
            Object[] values = (Object[]) columns.value().apply(value);
            if (file == null) {
                beginFile();
            }
            file.write(values);
            if (file.isFull()) {
                finishFile();
            }
        } catch (IOException | RuntimeException e) {
            throw failed(e, value);
        }
    }

    /** The writer for a table without partitions. */
    static <R> AttemptWriter<R> of(TableTarget target, Table table, Attempt attempt, UnaryOperator<Exception> worded) {
        return Optional.of(target.row())
                .filter(row -> target.upsert().isEmpty() && attempt.valueType() == row.javaClass())
                .flatMap(target.columnsOf(table)::componentsAsStored)
                .<AttemptWriter<R>>map(components -> new OfColumns<>(target, table, attempt, worded, components))
                .orElseGet(() -> new AttemptWriter<>(target, table, attempt, worded));
    }

    final void beginFile() throws IOException {
        file = new OpenFile(format, files, dataFile(begun++), partition);
    }

    @Override
    public Optional<RefusingSink.Refusal> refusalOf(Object row) {
        try {
            if (target.row().javaClass().isInstance(row)) { // else it is the program's mistake, and not the row's
                (isMarked(checked(row)) ? markedColumns : columns).requireStorable(row);
            }
            return Optional.empty();
        } catch (BadValue e) {
            return Optional.of(new RefusingSink.Refusal(e.column(), e.problem()));
        }
    }

    final boolean isMarked(Object value) {
        return markedColumns != null && target.upsert().orElseThrow().isMarked(target.row(), value);
    }

    private void writeMarked(Object value) throws IOException {
        Object[] values = (Object[]) markedColumns.value().apply(value);
        if (marked == null) {
            marked = new OpenFile(markedFormat, files, prefix + WrittenFile.MARKED, "");
        }
        marked.write(values);
    }

    final Object checked(Object value) {
        if (!target.row().javaClass().isInstance(value)) {
            throw new BadValue(
                    value == null
                            ? "it is null. Filter such values out"
                            : "it is a " + value.getClass().getName() + ", and the sink takes " + target.row());
        }
        if (markedColumns != null) {
            target.upsert().orElseThrow().requireKey(target.row(), value);
        }
        return value;
    }

    private Exception failed(Exception cause) {
        return failed(cause, null);
    }

    final Exception failed(Exception cause, Object row) {
        failure = cause instanceof BadValue
                ? Advice.ON_TYPES.on(new IllegalPlan("A row cannot be written: " + cause.getMessage() + "."
                        + (row == null ? "" : RowText.line(RowText.of(row)))))
                : worded.apply(cause);
        return failure;
    }

    private void requireIntact() throws Exception {
        if (failure != null) {
            throw failure;
        }
    }

    private String dataFile(int number) {
        return prefix + "-" + number + ".parquet";
    }

    private String listFile() {
        return "_attempt-" + prefix;
    }

    private void finishFile() throws IOException {
        if (file != null) {
            WrittenFile written = file.finish();
            file = null;
            addToList(written);
        }
    }

    private void addToList(WrittenFile written) throws IOException {
        if (list == null) {
            list = new DataOutputStream(files.create(listFile()));
        }
        written.appendTo(list);
        rows += written.rows();
    }

    public void begin(String next) throws Exception {
        requireIntact();
        try {
            finishFile();
        } catch (IOException | RuntimeException e) {
            throw failed(e);
        }
        partition = next;
    }

    /** Cleaning removes the reservation before it lists the files. So it will see these, or this sees that it is late. */
    @Override
    public String prepare() throws Exception {
        requireIntact();
        Optional<String> searched;
        try {
            finishFile();
            if (marked != null) {
                addToList(marked.finish());
            }
            if (list == null) {
                return "";
            }
            WrittenFile.end(list);
            list.close();
            searched = target.mode() == Mode.UPSERT
                    ? TaskSearches.inTask(target, files, listFile(), rows)
                    : Optional.empty();
            TableCommitter.requireReservation(files, target);
        } catch (IOException | RuntimeException e) {
            throw failed(e);
        }
        prepared = true;
        return table + " " + listFile() + searched.map(" "::concat).orElse("");
    }

    /** Removes the files unless they are prepared, since the job may have been cleaned already. */
    @Override
    public void close() throws IOException {
        if (prepared || (begun == 0 && marked == null)) {
            return;
        }
        Closeable removal = this::removeFiles;
        Closeable openFile = file;
        Closeable openMarked = marked;
        Closeable openList = list;
        try (removal;
                openFile;
                openMarked;
                openList) {
            file = null;
        } catch (RuntimeException e) {
            throw new IOException(worded.apply(e).getMessage());
        }
    }

    private void removeFiles() throws IOException {
        files.delete(IntStream.range(0, begun).mapToObj(this::dataFile).toList());
        files.delete(List.of(listFile(), listFile() + TaskSearches.SUFFIX, prefix + WrittenFile.MARKED));
        if (!files.has(target.reservation())) {
            files.removeIfEmpty();
        }
    }

    /** For records whose components are the values of their columns. */
    private static final class OfColumns<R> extends AttemptWriter<R> implements BatchWriter {
        /** That of each column of a file. */
        private final int[] components;

        private int refusedRow = -1;

        OfColumns(TableTarget target, Table table, Attempt attempt, UnaryOperator<Exception> worded, int[] components) {
            super(target, table, attempt, worded);
            this.components = components;
        }

        @Override
        public void write(Column[] all, int[] rows, int count) {
            ConnectorFailure.calling(target.name(), () -> {
                super.requireIntact();
                try {
                    append(all, rows, count);
                } catch (RefusedRow e) {
                    refusedRow = rows[e.index()];
                    throw refusal(all, e.problem());
                } catch (IOException | RuntimeException e) {
                    throw super.failed(e);
                }
                return null;
            });
        }

        private void append(Column[] all, int[] rows, int count) throws IOException {
            Column[] stored = new Column[components.length];
            int good = count;
            for (int i = 0; i < stored.length; i++) {
                stored[i] = all[components[i]];
                if (columns.members().get(i).field().required()) {
                    good = beforeNull(stored[i], rows, good);
                }
            }
            for (int done = 0, part; done < good; done += part) {
                if (super.file == null) {
                    beginFile();
                }
                part = Math.min(good - done, super.file.rowsBeforeCheck());
                try {
                    super.file.write(stored, done == 0 ? rows : Arrays.copyOfRange(rows, done, done + part), part);
                } catch (RefusedRow e) {
                    throw new RefusedRow(done + e.index(), e.problem());
                }
                if (super.file.isFull()) {
                    super.finishFile();
                }
            }
            if (good < count) {
                throw new RefusedRow(good, new BadValue(ColumnMapping.NULL_IN_REQUIRED));
            }
        }

        private static int beforeNull(Column column, int[] rows, int count) {
            int good = 0;
            while (good < count && !column.isNull(rows[good])) {
                good++;
            }
            return good;
        }

        /** In the words that the row would get as a single record. */
        private Exception refusal(Column[] all, RuntimeException problem) {
            Object[] values = new Object[all.length];
            Arrays.setAll(
                    values,
                    i -> all[i].get(
                            refusedRow,
                            MethodType.methodType(target.row().classOf(i))
                                    .wrap()
                                    .returnType()));
            Object row = target.row().create(values);
            try {
                columns.requireStorable(row);
            } catch (BadValue e) {
                return failed(e, row);
            }
            return failed(problem, row);
        }

        @Override
        public int refusedRow() {
            return refusedRow;
        }
    }

    /** For a table with partitions. */
    static final class ByPartition<R> extends AttemptWriter<R> implements PartitionedWriter<Object, R> {
        private final Partitioner partitioner;
        private final PartitionSpec spec;
        private final List<String> named;

        ByPartition(TableTarget target, Table table, Attempt attempt, UnaryOperator<Exception> worded) {
            super(target, table, attempt, worded);
            this.partitioner = new Partitioner(table.spec(), columns);
            this.spec = table.spec();
            this.named = target.namedPartitions(spec);
        }

        @Override
        public String pathOf(String partition) {
            return target.mode() == Mode.OVERWRITE_PARTITIONS
                    ? PartitionPaths.of(Partitioner.parse(partition, spec), spec)
                    : "";
        }

        @Override
        public List<String> namedPartitions() {
            return named;
        }

        @Override
        public void empty(List<String> paths) throws Exception {
            for (String text : PartitionPaths.withRows(target, paths).values()) {
                begin(text);
                beginFile();
            }
        }

        @Override
        public String partitionOf(R value) throws Exception {
            try {
                return isMarked(checked(value)) ? WrittenFile.MARKED : partitioner.of(value);
            } catch (BadValue e) {
                throw failed(e, value);
            }
        }
    }
}
