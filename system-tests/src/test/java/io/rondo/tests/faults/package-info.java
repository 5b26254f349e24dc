/**
 * Tests that break daemons, disks and links while jobs run, and write docs/internals/faults.md. Start with
 * {@link io.rondo.tests.faults.FaultMatrixTest}; {@link io.rondo.tests.faults.FaultCluster} runs the daemons.
 */
package io.rondo.tests.faults;
