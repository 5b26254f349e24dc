package io.rondo.formats.orc;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.Libraries;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.List;

/** Reads ORC files as records. */
public final class OrcInput<R> extends RowInput<R> {
    private final OrcFiles library = library();

    public OrcInput(RowType<R> rows) {
        super("ORC", rows);
    }

    public static OrcFiles library() {
        return Libraries.provider(OrcFiles.class, "rondo-orc");
    }

    @Override
    protected List<String> names(InputFile file, FileSlice whole, RowType<R> columns) throws IOException {
        return library.shape(file).names();
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return library.batches(file, slice, columns);
    }

    @Override
    public boolean hasRowsAtOffsets() {
        return false;
    }
}
