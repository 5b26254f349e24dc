package io.rondo.formats.parquet;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.planned.io.RowGroups;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Reads the rows of Parquet files that meet a condition as records. */
public final class ParquetInput<R> extends RowInput<R> implements RowGroups {
    private final Where condition;
    private final RowFilter filter;
    private final Optional<TableView> table;

    public ParquetInput(Class<R> rows, Where condition) {
        this(RowType.of(rows), condition);
    }

    public ParquetInput(RowType<R> rows, Where condition) {
        this(rows, condition, condition.on(rows), Optional.empty());
    }

    private ParquetInput(RowType<R> rows, Where condition, RowFilter filter, Optional<TableView> table) {
        super("Parquet", rows);
        this.condition = condition;
        this.filter = filter;
        this.table = table;
    }

    /** The same for one file of a table. The names of its directories then mean nothing. */
    public ParquetInput<R> through(TableView view) {
        return new ParquetInput<>(type, condition, filter, Optional.of(view));
    }

    @Override
    protected List<String> names(InputFile file, FileSlice whole, RowType<R> columns) throws IOException {
        return ParquetShape.of(file).names();
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return new ParquetBatches(file, slice, table.isPresent() ? type : columns, filter, table);
    }

    @Override
    public NavigableSet<Long> offsets(InputFile file) throws IOException {
        NavigableSet<Long> middles = new TreeSet<>();
        for (Footer.RowGroup group : Footer.of(file, true).groups) {
            middles.add(group.start() + group.bytes() / 2);
        }
        return middles;
    }

    /** With a condition, nobody knows how many rows of a row group belong to the input. A conversion must see all. */
    @Override
    public boolean skips() {
        return filter.fields().isEmpty() && !type.hasStoredForms();
    }

    @Override
    public String name() {
        return super.name() + " where " + condition;
    }

    @Override
    public boolean hasRowsAtOffsets() {
        return false;
    }
}
