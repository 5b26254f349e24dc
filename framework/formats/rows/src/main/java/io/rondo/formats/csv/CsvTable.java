package io.rondo.formats.csv;

/**
 * Where the head of a file has its table.
 *
 * @param names the row that names the columns; null if there is none
 * @param firstRow the index of the text after it
 */
record CsvTable(CsvSyntax syntax, CsvHeader header, CsvHead.Row names, int firstRow) {}
