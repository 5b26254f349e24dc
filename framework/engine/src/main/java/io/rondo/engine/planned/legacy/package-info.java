/**
 * Runs job jars that were compiled against release d0439ca. Its {@code Plan}, {@code Mapped}, {@code Shuffled} and
 * {@code Reduced} are classes, and interfaces in later releases, so no one API can link with both. Classes that call them
 * are rewritten as they are loaded. The job's class loader is the only user of this package.
 */
package io.rondo.engine.planned.legacy;
