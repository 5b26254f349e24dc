/** Reads splits, writes outputs and commits them directly, in the same way for every engine. */
package io.rondo.engine.executed.io;
