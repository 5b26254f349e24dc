/** CRC32C checksums of stored and transmitted data. */
package io.rondo.base.checksum;
