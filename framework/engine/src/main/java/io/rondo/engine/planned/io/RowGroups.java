package io.rondo.engine.planned.io;

import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.util.NavigableSet;

/** A format whose files have large groups of rows, each of which one task reads. */
public interface RowGroups {
    /** For each group, the offset by which it belongs to a slice. */
    NavigableSet<Long> offsets(InputFile file) throws IOException;
}
