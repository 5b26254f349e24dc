/**
 * Compares the code with what was released: the lists in {@code src/test/resources/released}, which reveal each
 * removal.
 */
package io.rondo.tests.released;
