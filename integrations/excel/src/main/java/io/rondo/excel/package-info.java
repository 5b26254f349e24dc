/** Streams the XML of Excel's workbooks (ECMA-376, transitional and strict), for {@link io.rondo.formats.Excel}. */
package io.rondo.excel;
