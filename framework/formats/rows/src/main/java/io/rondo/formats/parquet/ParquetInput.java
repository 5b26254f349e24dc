package io.rondo.formats.parquet;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import java.io.IOException;

/** Reads the rows of Parquet files that meet a condition as records. */
public final class ParquetInput<R> extends RowInput<R> {
    private final Where condition;
    private final RowFilter filter;

    public ParquetInput(Class<R> rows, Where condition) {
        this(RowType.of(rows), condition);
    }

    public ParquetInput(RowType<R> rows, Where condition) {
        super("Parquet", rows);
        this.condition = condition;
        this.filter = condition.on(type);
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return new ParquetBatches(file, slice, columns, filter);
    }

    @Override
    public String name() {
        return super.name() + " where " + condition;
    }
}
