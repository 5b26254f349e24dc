/**
 * The format of messages, journals and snapshots: protobuf's wire format, derived from immutable records. Read {@link
 * io.rondo.base.wire.Wire} first. No other package may use protobuf.
 *
 * <h2>Messages are Java records in protobuf's format</h2>
 *
 * <p>Each class that protobuf generates would need a handwritten twin, and a mapping between the two. Journals and
 * snapshots use the same encoding as messages, so a record's components and a sealed interface's alternatives can only
 * be appended.
 *
 * <p>Messages, journals and snapshots never use Java serialization, and Rondo's own code reads no Java object stream.
 * It does use two parts of that mechanism:
 *
 * <ul>
 *   <li>{@code SerializedLambda} tells the planner which method a lambda calls. It also lets the Java client take a
 *       lambda apart and rebuild it; the captured values travel in Rondo's own codecs.
 *   <li>{@code CommitterFields} serializes the fields of a Hadoop committer to see whether they have changed. It only
 *       compares the bytes.
 * </ul>
 */
package io.rondo.base.wire;
