/**
 * Finds out from bytecode which components of its records a program reads, so that the others need not be decoded or
 * moved. Whatever is not certain counts as read.
 */
package io.rondo.plan.usage;
