/**
 * Buckets of S3 and of servers like it as a storage. {@code docs/reference/buckets.md} has the rules that users see,
 * and the differences between servers.
 *
 * <p>A status of 200 alone never counts as success. A write must return an ETag, a listing must reach its last page,
 * and a deletion must return its key or the status 204. Otherwise, Rondo asks the server what happened, or repeats the
 * request. For example, if the completion of an upload gets an empty 200, the old output stays until the new file is
 * known to exist.
 */
package io.rondo.s3;
