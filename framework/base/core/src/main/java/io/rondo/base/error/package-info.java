/** The exception {@link io.rondo.base.error.RondoException}, which all daemons and clients throw, and its kinds. */
package io.rondo.base.error;
