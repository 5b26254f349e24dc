package io.rondo.formats.orc;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Shape;
import java.io.IOException;

/** The service that decodes ORC. */
public interface OrcFiles {
    /** The Java types of a file's columns. */
    Shape.Struct shape(InputFile file) throws IOException;

    /** Reads the stripes that begin in a slice. */
    SliceBatches batches(InputFile file, FileSlice slice, RowType<?> type) throws IOException;
}
