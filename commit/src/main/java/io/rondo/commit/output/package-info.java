/**
 * The steps of a commit for outputs outside Rondo's store. Start with {@link io.rondo.commit.output.ForeignOutput}.
 * Nothing here decides whether a job commits; the jobmaster does.
 *
 * <h2>A table's _SUCCESS on a disk is emptied after the commit</h2>
 *
 * <p>Polars refuses a directory in which any file other than the table's own has content. So for an output of CSV,
 * JSON, Avro or Parquet on a disk, {@code _SUCCESS} is empty once the job has ended, unless the job sets
 * {@code rondo.success-list}.
 *
 * <p>The file cannot be empty from the start. During the commit it names the job's submission, which tells a repeated
 * step or a recovery whose output the directory is. {@code ForeignOutput} therefore empties it only in the last step,
 * the clean-up. It first syncs the removal of the job's hidden files, so that they cannot return after a power failure,
 * when the marker no longer names its job. The empty file is created in the job's hidden directory and renamed into
 * place, so a late call cannot touch the output of a later job.
 *
 * <h2>A directory on a disk is set aside while a job adds to it</h2>
 *
 * <p>One rename cannot add many files. So the job renames the directory away, moves its files in, and renames the
 * directory back. Readers find the directory either whole or missing. The alternative is to swap in a second directory
 * of hard links. That would not work on HDFS, and could lose a file that someone else adds meanwhile.
 */
package io.rondo.commit.output;
