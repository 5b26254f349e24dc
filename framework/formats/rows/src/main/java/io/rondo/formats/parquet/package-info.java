/**
 * Reads and writes Parquet files, with those parts of parquet-java that run without Hadoop.
 *
 * <h2>Predicate pushdown</h2>
 *
 * <p>An ordinary {@code filter} can skip rows. It must follow the read, and no step but a {@code check} may use the
 * unfiltered rows. Rondo finds the places where the lambda compares numbers, strings, decimals, dates, times or enums
 * with a bound, tests a prefix, or looks a value up in a set. A bound may come from a constant, a captured value, the
 * job's arguments or the clock. It may also come from a field that is not final or from a {@code HashSet}, unless a
 * step of the job changes state. Rondo then skips the data that cannot match:
 *
 * <ul>
 *   <li>If a directory such as {@code day=2024-01-31} or an Iceberg partition rules out a file, only the file's footer
 *       is read.
 *   <li>If the statistics of a row group rule it out, nothing of the row group is read.
 *   <li>If the page index of a compared column rules out a page, its rows are skipped in all columns. The bytes of the
 *       pages are still read, but a flat column decompresses only the pages that also hold other rows.
 * </ul>
 *
 * <p>Rondo and Spark write page indexes, and PyArrow does so with {@code write_page_index}. Rondo ignores an index that
 * contradicts itself or the footer, and the index of a column whose statistics it distrusts.
 *
 * <p>Rows are not skipped if the lambda could throw or have a side effect on them, if a {@code check} or the record's
 * constructor could refuse them, or if their row group has to be checked. Text that is read as an enum or a date is
 * checked in its dictionary, if the dictionary holds all values of the column. A filter skips nothing if the input has
 * a {@code Where}, or if the record's accessors contain code.
 *
 * <p>Both a filter and a {@code Where} ignore statistics that may be wrong:
 *
 * <ul>
 *   <li>those of text and decimals that Arrow wrote before version 12;
 *   <li>those of decimals that Polars wrote;
 *   <li>those of floats and doubles that parquet-mr wrote before version 1.10;
 *   <li>those of a file that names no {@code column_orders}, such as one of Parquet.Net, unless parquet-mr, Arrow's C++
 *       library or DuckDB wrote it.
 * </ul>
 *
 * <h2>Files and buffers</h2>
 *
 * <p>Files that Rondo writes have statistics with counts of NaN, page indexes and checksums. Columns whose values
 * repeat get dictionaries. A reader buffers one page per column, and a writer buffers one row group of up to 32 MiB.
 */
package io.rondo.formats.parquet;
