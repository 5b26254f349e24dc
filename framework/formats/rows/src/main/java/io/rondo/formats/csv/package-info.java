/** Reads and writes CSV, with FastCSV. */
package io.rondo.formats.csv;
