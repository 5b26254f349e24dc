/**
 * Compares the code with what was released: the lists in {@code src/test/resources/released}, to which one can only
 * add.
 */
package io.rondo.tests.released;
