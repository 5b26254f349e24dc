/** Reads and writes JSON lines, with Jackson's streaming API. */
package io.rondo.formats.json;
