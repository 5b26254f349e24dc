/** Tools to test leaders' cores, journals and snapshots; start with {@link io.rondo.testing.leader.CommandFuzz}. */
package io.rondo.testing.leader;
