/** Tables whose columns are known only at run time. Begin with {@link io.rondo.formats.table.Rows}. */
package io.rondo.formats.table;
