/** Looks at files without a record class, and proposes one: what {@code bin/show} prints. */
package io.rondo.formats.preview;
