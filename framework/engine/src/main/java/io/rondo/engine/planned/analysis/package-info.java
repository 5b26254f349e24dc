/**
 * Finds out from bytecode what a program's functions do: which components of their records they read, so that the others
 * need not be decoded or moved, and whether they could tell a batch from a stream. Whatever is not certain is assumed.
 */
package io.rondo.engine.planned.analysis;
