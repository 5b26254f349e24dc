/**
 * Lets programs control how keys and values are encoded: their order with {@link io.rondo.api.codec.Descending}, and
 * bytes without objects with {@link io.rondo.api.codec.ByteView}.
 *
 * <p>Codecs and formats both use these types, so in {@code io.rondo.api} they would form a package cycle.
 */
package io.rondo.api.codec;
