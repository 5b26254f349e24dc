/**
 * Durable file operations ({@link io.rondo.base.disk.DiskOperations}), and the exclusive directories of daemons
 * ({@link io.rondo.base.disk.DataDirectory}).
 */
package io.rondo.base.disk;
