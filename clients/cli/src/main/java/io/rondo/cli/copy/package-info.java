/**
 * The program behind {@code bin/copy}, and the survey that tells it what to do.
 *
 * <p>{@code docs/reference/copy.md} describes the command. The rarer rules follow here.
 *
 * <h2>Names and catalogs</h2>
 *
 * <p>In the name of a directory or an Iceberg table, punctuation other than {@code _} and {@code -} is escaped:
 * {@code a/b} becomes {@code a~2Fb}. So is a directory's leading {@code _}, which would hide the directory from
 * readers. If a name exceeds PostgreSQL's 63 bytes, a column is refused, and a table's name is cut with a notice.
 *
 * <ul>
 *   <li>A sequence or generated column of the source gives a new table only its values.
 *   <li>An invisible column is copied, and is visible in a new table. The key {@code my_row_id} that MySQL adds by
 *       itself is neither copied nor dropped.
 *   <li>A table of MariaDB or MySQL that refers to itself takes its rows in any order, if the user has the
 *       {@code TRIGGER} privilege and the table has no insert trigger. Replacing them needs a reference that may be
 *       null, or that cascades.
 * </ul>
 *
 * <h2>Types</h2>
 *
 * <p>A sample of CSV is limited to about a hundredth of the heap. A sample covers the first 100 files at most. A column
 * that only later files have gets its type from the first of them.
 *
 * <p>These values stay text:
 *
 * <ul>
 *   <li>Codes, amounts and units.
 *   <li>Words or cells of spaces among numbers or dates. {@code null=" "} in {@code rondo.csv} makes a space null.
 *   <li>Booleans other than true and false.
 *   <li>Times outside UTC, or with nanoseconds.
 *   <li>Values with two meanings, such as {@code 1,234} or {@code 9:30}, unless the sample settles which.
 * </ul>
 *
 * <p>If the target exists, {@code 01/04/2024} in a column of dates is refused until {@code --type} gives its pattern,
 * unless a date such as {@code 31/03/2024} in the same column of that run's sample settles the order. {@code 1,234} in
 * a column of numbers is refused if the file shows no decimal mark, until {@code -D rondo.csv=decimal=point} or
 * {@code decimal=comma} settles it. PostgreSQL's dates and timestamps take {@code infinity}. A column of SQLite gives
 * its declared type unless one of its first 1,000 rows has another.
 *
 * <p>Only the values show whether a database's column must be longer or allow nulls, so a dry run and a run on a
 * cluster list the columns to which that may happen.
 *
 * <p>Between databases of one kind, these columns get the widest type for their Java class instead of their source's
 * type: PostgreSQL's enums and composite types, the types of extensions that the target lacks, the spatial types of
 * MariaDB and MySQL, and a column of SQLite whose values do not fit its type. A domain becomes its base type.
 *
 * <h2>Comparisons</h2>
 *
 * <ul>
 *   <li>Rows are paired by the source's primary key, or else by the copy's. Without a key, each row must occur equally
 *       often on both sides, and a changed row counts as one missing and one extra row. Up to five keys of each kind
 *       are shown.
 *   <li>A column that a copy in CSV or JSON lacks is read as null.
 *   <li>The job shuffles each row's key and a 64-bit digest of its values, so no table has to fit into memory.
 * </ul>
 */
package io.rondo.cli.copy;
