package io.rondo.plan.format;

/** What ends a line, besides the end of the file. */
enum LineEnds {
    /** LF, CR LF, and a CR alone, as in Hadoop. */
    ANY,
    /** LF and CR LF. A CR alone is left to the format, in which it may be data or white space. */
    WITH_LF
}
