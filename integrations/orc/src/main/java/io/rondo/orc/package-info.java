/** Reads ORC with Apache's library, for {@link io.rondo.formats.Orc}. */
package io.rondo.orc;
