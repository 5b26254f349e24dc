package io.rondo.formats.file;

import io.rondo.formats.row.BadValue;

/** Is told of the rows of a batch that cannot be read, while the rows around them can. */
@FunctionalInterface
public interface BadRows {
    /** The reader goes on with the next row. Of several problems in one row, the first counts. */
    void add(int row, BadValue problem);
}
