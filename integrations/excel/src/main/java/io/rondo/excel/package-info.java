/** Reads Excel's workbooks with fastexcel, for {@link io.rondo.formats.Excel}. */
package io.rondo.excel;
