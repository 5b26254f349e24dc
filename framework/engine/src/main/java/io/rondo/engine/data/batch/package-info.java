/** Rows as columns: what readers, steps and writers give each other in place of single records. */
package io.rondo.engine.data.batch;
