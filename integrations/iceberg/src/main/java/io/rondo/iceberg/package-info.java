/**
 * Iceberg tables as sources and sinks.
 *
 * <h2>Incremental scans</h2>
 *
 * <p>An incremental scan must know whether a snapshot removes any of its rows. Rondo judges by whole files. A file is
 * assumed to hold some of the reader's rows unless its partition or its statistics rule out the scan's {@code where}.
 * The statistics of a removed file can be used only while the preceding snapshot is kept.
 *
 * <h2>Compaction</h2>
 *
 * <p>In each partition, {@code rondo maintain} rewrites these files:
 *
 * <ul>
 *   <li>files smaller than a quarter of {@code write.target-file-size-bytes}, unless such a file would be rewritten
 *       alone;
 *   <li>files in which at least a tenth of the rows is deleted;
 *   <li>files that have several delete files, a delete file shared with other files, or equality deletes;
 *   <li>with {@code --full}, all files that have a delete or an earlier partitioning.
 * </ul>
 *
 * <p>Rows keep their ids in format version 3, but are not sorted. If others change the same files meanwhile, the
 * command warns and leaves those files as they are. It does the same with an imported file that has a column which the
 * table's name mapping lacks.
 *
 * <h2>Keys that a catalog hands out</h2>
 *
 * <p>With a REST catalog, Rondo renews a key that has a session token by loading the table again. It does so after half
 * of the key's lifetime, and at least every five minutes. If the catalog fails, the old key is used until it expires.
 * The task's attempt then fails, and is retried.
 */
package io.rondo.iceberg;
