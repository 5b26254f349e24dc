/**
 * Lets programs control how keys and values are encoded: their order with {@link io.rondo.api.codec.Descending}, and
 * bytes without objects with {@link io.rondo.api.codec.ByteView}.
 *
 * <p>Codecs and formats both use these types, so in {@code io.rondo.api} they would form a package cycle.
 *
 * <p>{@code docs/reference/types.md} lists the types that need no codec, with their rules.
 */
package io.rondo.api.codec;
