/**
 * The format of messages, journals and snapshots: protobuf's wire format, derived from immutable records. Read {@link
 * io.rondo.base.wire.Wire} first. No other package may use protobuf.
 */
package io.rondo.base.wire;
