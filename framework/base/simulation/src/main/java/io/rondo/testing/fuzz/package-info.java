/**
 * Random and damaged inputs for code that decodes bytes of others; start with {@link
 * io.rondo.testing.fuzz.DecoderFuzz}.
 */
package io.rondo.testing.fuzz;
