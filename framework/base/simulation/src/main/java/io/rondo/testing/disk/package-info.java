/**
 * Replacements for a real disk: {@link io.rondo.testing.disk.FaultyDisk} fails on demand, and {@link
 * io.rondo.testing.disk.MemoryDisk} loses what was not forced. {@link io.rondo.testing.disk.CrashSimulation} tests a
 * recovery from every possible crash.
 */
package io.rondo.testing.disk;
