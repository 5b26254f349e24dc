/** Buckets of S3 and of servers like it as a storage. */
package io.rondo.s3;
