/** The hash tables of folds and joins, which hold keys and values as columns, and the bytes in which these travel. */
package io.rondo.engine.executed.table;
