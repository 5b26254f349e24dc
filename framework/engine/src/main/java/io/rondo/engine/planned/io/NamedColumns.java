package io.rondo.engine.planned.io;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Ranges;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An input format that finds the columns of its record by their names. */
public interface NamedColumns {
    /** The columns of a file that the record lacks, as far as its head or schema tells. */
    List<String> unreadColumns(InputFile file, FileSlice whole) throws IOException;

    /**
     * What directories such as {@code day=2025-04-07} say of the rows in the files at or below a URI, by the positions of the
     * components. A value that does not fit its component is left out.
     */
    Map<Integer, Ranges.Span> directoryValues(String uri);

    /** A file's directories that are named after components, as {@code day=2025-04-07}, in the order of their names. */
    List<String> directoriesOf(String uri);

    /** Those of them that may give its rows a value, since it is not known to have the column itself. */
    List<String> directoriesOf(InputFile file, FileSlice whole) throws IOException;

    /**
     * Whether a file has a column of its own for one of these components, which then counts in place of its directory. A file in
     * another format has none. Several threads may ask at once.
     *
     * @throws IOException if the storage fails
     */
    boolean hasOwnColumn(InputFile file, FileSlice whole, Set<Integer> components) throws IOException;
}
