/**
 * Tables of databases as sources and sinks. Programs begin with {@link io.rondo.jdbc.Jdbc}.
 *
 * <h2>Incremental reads</h2>
 *
 * <p>The position keeps a hash of each row that has the greatest value in the cursor column. The hash covers the
 * primary key and the columns that the record reads. If there is no primary key, as in a query, the hash covers all
 * columns, and a changed row looks like a new row. The changed row is then read without a warning, unless its value is
 * an id.
 *
 * <p>For the newest 1,000 rows below that value, it keeps a hash of each row's primary key and of the columns that the
 * record reads, so a run notices each new or changed row. If a hashed column is dropped or renamed, Rondo cannot detect
 * changes in the newest rows until a run commits. For older rows, it keeps the number of rows in each of 16 ranges of
 * values. A run notices that a range has grown. It misses a changed row, and a new row in a range that another row has
 * left.
 *
 * <p>In PostgreSQL, a long transaction that has not written to the table, such as a report, does not stop the job. Once
 * the wait is over, a job that upserts reads all new rows, and reads them again in its next run. Any other job reads
 * only the rows from before that transaction began. It needs the role {@code pg_read_all_stats} to see when another
 * user's transaction began.
 *
 * <h2>Time zones</h2>
 *
 * <p>A date or time without a zone is assumed to be in the database's zone:
 *
 * <ul>
 *   <li>MariaDB: the global {@code time_zone}.
 *   <li>PostgreSQL: the zone that {@code ALTER DATABASE} has set, or else the server's. The driver hides the server's
 *       zone, so Rondo uses {@code log_timezone} in its place unless the user may read {@code pg_file_settings}.
 *   <li>SQLite and others: UTC.
 * </ul>
 *
 * <p>If the program names no zone, the result depends on the real zone of the cursor column:
 *
 * <ul>
 *   <li>It is ahead of the database's, as with Tokyo times in a database at UTC. Each row is delayed, here by nine
 *       hours, and runs warn of it.
 *   <li>It is the same as the database's, and ahead of UTC. Rows are read at once. A run warns if it moves the position
 *       beyond the current time in UTC, since the column might hold UTC.
 *   <li>It is behind the database's. A row that lies in the future by less than the difference between the zones
 *       becomes the position. Later rows below that position are reported, but not read. The run that stores the
 *       position warns only if the position is ahead of the time in UTC.
 * </ul>
 *
 * <h2>Reading in ranges</h2>
 *
 * <p>When the job is submitted, Rondo scans the key to cut ranges of equal size, so the key should have an index. Each
 * row counts as 100 bytes toward {@code rondo.split-size}. Tasks stream their rows.
 *
 * <p>For a large PostgreSQL table, Rondo finds the ranges from a sample of the table's pages instead. Each task then
 * reads with one binary {@code COPY}.
 *
 * <p>Each task runs the query again for its own range, so the key must be the same in every run of the query. A key
 * that the query makes up, such as {@code random()} or {@code row_number() OVER ()}, is refused. If the key comes from
 * any other window function, or from a volatile function in PostgreSQL, a single task reads all rows. For this check,
 * Rondo looks into the definitions of views, but not into those of functions.
 *
 * <h2>Connections</h2>
 *
 * <p>With {@code maxConnections}, tasks wait for their turn. If a task needs a second connection and gets none, it
 * first moves the rows that it has yet to read to a temporary file. In PostgreSQL and MariaDB, the limit is enforced
 * with locks in the database. A waiting task connects briefly every second or two, so the server may count more
 * connections than the limit.
 *
 * <h2>Writing</h2>
 *
 * <p>Tasks first fill staging tables, with {@code COPY} or with multi-row inserts. One transaction then copies the rows
 * from the staging tables and sets the job's marker. Rondo lifts the database's {@code statement_timeout},
 * {@code transaction_timeout} and {@code max_statement_time} for it. Each step of the commit reads the marker back, and
 * the staged rows of a committed job are dropped only when the marker says that they are published.
 *
 * <p>If an upsert has to wait for another transaction, it takes effect after that transaction. Suppose that the other
 * transaction moves a total of 5 to an archive table while the job adds 100. The archive then has 5, and the table has
 * a new row with 100.
 *
 * <p>In PostgreSQL, staging tables belong to the job's database user, and Rondo revokes whatever default privileges
 * grant on them. When Rondo creates {@code rondo_commits}, a role keeps only those default privileges on it that the
 * role also has on the job's tables.
 *
 * <p>The rows of a PostgreSQL table that the job creates are written only once: the transaction renames the staging
 * table, and gives it the key and the default privileges of a new table. A transaction that writes only new tables is
 * never prepared. As after {@code TRUNCATE}, a reader whose snapshot is older than the commit gets no true view of the
 * table: it sees what was staged by then.
 *
 * <p>The rows are copied instead if the transaction is prepared, if the database has event triggers, if an upsert
 * compares versions, or if another session holds the staging table. Other databases always copy them.
 */
package io.rondo.jdbc;
