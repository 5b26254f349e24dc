/**
 * Reads and writes CSV.
 *
 * <p>The reader detects the dialect of each file, by the rules in {@code docs/reference/formats.md}.
 */
package io.rondo.formats.csv;
