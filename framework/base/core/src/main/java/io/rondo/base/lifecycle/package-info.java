/** Daemon threads, repeated tasks, and the order in which the parts of a daemon are closed. */
package io.rondo.base.lifecycle;
