/**
 * The steps of a commit for outputs outside Rondo's store. Start with {@link io.rondo.commit.output.ForeignOutput}.
 * Nothing here decides whether a job commits; the jobmaster does.
 *
 * <h2>_SUCCESS on a file system is emptied after the commit</h2>
 *
 * <p>{@code cat out/*} would print its content among the rows, and Polars would refuse the directory. So on a disk and
 * on HDFS, {@code _SUCCESS} is empty once the job has ended, unless the job sets {@code rondo.success-list}. Positions
 * and lists of loads keep theirs, since they are read by way of it.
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
