/**
 * What all commands in {@code bin/} share. Start with {@link io.rondo.command.Command}; daemons extend {@link
 * io.rondo.command.DaemonCommand}.
 */
package io.rondo.command;
