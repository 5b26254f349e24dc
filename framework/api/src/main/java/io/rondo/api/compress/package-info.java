/**
 * Compression for formats that were written against the first release. All types are deprecated: the built-in formats
 * read compressed files by themselves, and {@link io.rondo.api.Output#compressed} writes them.
 */
package io.rondo.api.compress;
