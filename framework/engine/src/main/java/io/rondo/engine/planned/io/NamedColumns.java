package io.rondo.engine.planned.io;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.util.List;

/** An input format that finds the columns of its record by their names. */
public interface NamedColumns {
    /** The columns of a file that the record lacks, as far as its head or schema tells. */
    List<String> unreadColumns(InputFile file, FileSlice whole) throws IOException;
}
