/**
 * Stages rows, commits them, and keeps the ledger of runs. Databases differ by their {@link io.rondo.jdbc.write.Writing}.
 */
package io.rondo.jdbc.write;
