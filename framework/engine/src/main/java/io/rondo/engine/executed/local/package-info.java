/** Runs whole jobs in one thread and in memory, behind {@link io.rondo.api.local.LocalJobRunner}. */
package io.rondo.engine.executed.local;
