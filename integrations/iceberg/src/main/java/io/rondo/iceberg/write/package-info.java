/**
 * Writes a job's rows as files that no snapshot names yet, and commits them by the job's decision.
 *
 * <h2>An Iceberg snapshot is guarded by two table properties</h2>
 *
 * <p>A job must be able to tell whether it has already published its snapshot. If the snapshot itself held the job's
 * id, the id would vanish when the snapshot expires. A single table property with two values would not do either. A
 * REST catalog sets a property unconditionally, so a late request could turn "published" back into "prepared".
 *
 * <p>The commit works as follows:
 *
 * <ol>
 *   <li>Tasks write their files below {@code data/JOB/}.
 *   <li>Before the decision, the job sets the table property {@code rondo.job.JOB.N}.
 *   <li>The snapshot is added only while that property exists. The same transaction sets a second property, which marks
 *       the job as published. A repeated or late call therefore adds nothing, even after the snapshot has expired.
 *   <li>Finally, the job removes both properties, and all files that it did not publish.
 * </ol>
 *
 * <p>No step relies on a reply alone. Each file is looked up, and its length checked, before anything refers to it. The
 * table is loaded again after each commit.
 *
 * <h2>An upsert's old rows are found before its decision</h2>
 *
 * <p>An upsert into Iceberg must find the rows that it replaces. One search for all keys reads the table least often,
 * but does not scale. A search in each task reads the table once per task. So a task searches only if it has at least
 * 10,000 keys, and would read at most 200 old rows for each. The first step of the commit searches once for all other
 * keys. It also compares the digests of all keys, since no task sees that another has the same key.
 *
 * <p>When the upsert publishes, it searches again only in the files that others have added since, and in those that had
 * a newer row. It repeats this until no other commit overtakes it.
 *
 * <p>Iceberg's equality deletes need no search. But they cannot keep an existing row that has a newer version, and many
 * readers refuse them.
 */
package io.rondo.iceberg.write;
