/**
 * Runs attempts of users' code in this process or in child processes. Start with
 * {@link io.rondo.worker.host.TaskRunner}.
 *
 * <p>{@code docs/operate/task-processes.md} says which jobs get a process to themselves, and which traces end one.
 */
package io.rondo.worker.host;
