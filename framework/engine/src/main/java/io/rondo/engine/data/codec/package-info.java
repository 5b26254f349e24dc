/**
 * Encodes keys and values for the shuffle. The order of the bytes equals the order of the values. Start with {@link
 * io.rondo.engine.data.codec.Codec}.
 */
package io.rondo.engine.data.codec;
