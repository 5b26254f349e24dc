package io.rondo.testing.linear;

import java.util.Optional;

/**
 * One operation of a client.
 *
 * @param answer the reply, or empty if it is unknown; then the operation may have taken effect at any time after its
 *     call, or never
 * @param called time of the call, in nanoseconds
 * @param returned time of the reply, by the same clock; meaningless without a reply
 */
public record RecordedOperation<O, R>(int client, O operation, Optional<R> answer, long called, long returned) {}
