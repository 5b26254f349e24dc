/** Reads and writes CSV. */
package io.rondo.formats.csv;
