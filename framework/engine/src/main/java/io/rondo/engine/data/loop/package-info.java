/**
 * The loops that call a user's functions for the rows of a batch, and the classes that turn columns into the user's
 * objects and back. This is the one place where the engine makes classes.
 *
 * <p>The JIT compiler inlines a call only where it has seen one or two classes. So each combination of functions and
 * types gets a copy of its loop ({@link io.rondo.engine.data.loop.Loops}). In that copy the compiler sees the record built,
 * used and dropped, and allocates neither it nor any box.
 */
package io.rondo.engine.data.loop;
