/** Reads the typed cells of workbooks as records. An integration decodes the files, behind {@link io.rondo.formats.sheet.Workbook}. */
package io.rondo.formats.sheet;
