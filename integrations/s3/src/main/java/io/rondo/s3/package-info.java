/**
 * Buckets of S3 and of servers like it as a storage.
 *
 * <h2>Requests</h2>
 *
 * <p>A status of 200 alone never counts as success. A write must return an ETag, a listing must reach its last page,
 * and a deletion must return its key or the status 204. Otherwise, Rondo asks the server what happened, or repeats the
 * request. For example, if the completion of an upload gets an empty 200, the old output stays until the new file is
 * known to exist.
 *
 * <p>A task reads ahead with up to 16 requests at once, into up to about 32 MiB of memory. This memory lies outside the
 * heap, up to a total of a sixteenth of the heap's size for all tasks of a process. From a Parquet file, a task fetches
 * little more than the footer and the column chunks that it needs.
 *
 * <h2>Differences between servers</h2>
 *
 * <p>Rondo adapts to these services, which it was tested against only as mocks:
 *
 * <ul>
 *   <li>Amazon S3: Rondo follows redirects between regions, and sends the headers for encryption and Requester Pays.
 *   <li>Amazon's directory buckets (S3 Express), whose names end in {@code --x-s3}: Rondo opens a session, which needs
 *       the permission s3express:CreateSession, and sends CRC32 in place of Content-MD5.
 *   <li>Amazon's FIPS endpoints, Alibaba's OSS, Tencent's COS: Rondo puts the bucket into the host name. An output also
 *       needs conditional writes, which the job checks first.
 *   <li>Ceph's gateway, DigitalOcean Spaces: Rondo sends {@code If-Match} without quotes, once the server has refused a
 *       correct ETag in quotes.
 *   <li>Cloudflare R2: Rondo identifies a pending upload by its key, since the upload's id changes with each listing.
 *   <li>Google Cloud Storage's XML API: Rondo refuses outputs if the server ignores S3's conditions on writes, as this
 *       one is reported to.
 * </ul>
 */
package io.rondo.s3;
