/**
 * Cuts tables into ranges and increments, and reads their rows. Databases differ by their {@link io.rondo.jdbc.read.Reading}.
 */
package io.rondo.jdbc.read;
