/**
 * Reads and writes CSV.
 *
 * <p>The reader detects the dialect of each file; see {@code docs/reference/formats.md}. These rules cover the rarer
 * features:
 *
 * <ul>
 *   <li>Repeated names. The second column called {@code other} is named {@code other_1}. A record that has only
 *       {@code other} is refused.
 *   <li>Missing names. A column without a name is named by its position: the fourth is {@code column4}, even if the
 *       header ends earlier. {@code column0} is the unnamed first field that R writes.
 *   <li>Trailing delimiters. They are dropped if most rows have them, or if the last column is never empty.
 *   <li>Spaces. Fields are trimmed if the header has a space beside each delimiter, or if rows have a space even before
 *       numbers or quotes.
 *   <li>Quotes. Single quotes are assumed if the header uses them, or if the rows fit in no other way. A tab-separated
 *       file is read without quoting if it contains text like {@code "Big" Apple} and no quoted field.
 *   <li>Line breaks in quotes. They are part of the field. If each line of such a field looks like a row, the file is
 *       ambiguous.
 *   <li>UTF-16, or CR as line end. One task reads the whole file. A CR inside a field becomes LF.
 * </ul>
 */
package io.rondo.formats.csv;
