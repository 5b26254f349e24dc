/**
 * Checks whether the replies to concurrent clients are linearizable: record them in a {@link
 * io.rondo.testing.linear.History}, describe the correct behaviour as a {@link
 * io.rondo.testing.linear.SequentialModel}, and call {@link io.rondo.testing.linear.Linearizability}.
 */
package io.rondo.testing.linear;
