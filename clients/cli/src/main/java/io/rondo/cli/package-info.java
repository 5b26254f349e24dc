/**
 * The commands in {@code bin/}. Start with {@link io.rondo.command.Command}. Work belongs into the modules
 * of the daemons and clients; a command only parses options and prints results.
 */
package io.rondo.cli;
