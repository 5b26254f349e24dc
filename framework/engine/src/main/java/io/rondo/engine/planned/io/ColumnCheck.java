package io.rondo.engine.planned.io;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.util.Optional;

/** An output format that can compare its columns with those of an existing file. */
public interface ColumnCheck {
    /**
     * The columns of both, in words.
     *
     * @param grown whether the format only has more, all of them optional
     */
    record Difference(String inFile, String written, boolean grown) {}

    /** Reads the file's head or schema. Empty if the columns are the same, or if that does not tell them. */
    Optional<Difference> compareWith(InputFile file, FileSlice whole) throws IOException;
}
