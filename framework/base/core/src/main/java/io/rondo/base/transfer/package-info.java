/**
 * Bulk transfer of chunks and map output segments between processes. Read {@link io.rondo.base.transfer.BulkNetwork}
 * first; {@code BulkFrames} describes the protocol.
 */
package io.rondo.base.transfer;
