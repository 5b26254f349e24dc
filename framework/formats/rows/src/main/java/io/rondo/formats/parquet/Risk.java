package io.rondo.formats.parquet;

import java.io.IOException;

/** A way in which a column could make a row bad. The file's types and statistics may rule it out. */
interface Risk {
    Risk ALWAYS = (footer, group) -> true;

    /** False only if no row of the row group is bad in this way. */
    boolean existsIn(Footer footer, Footer.RowGroup group) throws IOException;
}
