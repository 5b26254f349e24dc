/**
 * The foundation of all daemons: settings, wire format, RPC, bulk transfer, security, and the replicated state
 * machine in {@code leader}. It must not know jobs, or the files of Rondo's store.
 */
package io.rondo.base;
