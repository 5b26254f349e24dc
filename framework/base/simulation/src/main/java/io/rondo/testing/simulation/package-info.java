/** Runs a distributed system in one thread and in virtual time, so that each run can be repeated from its seed. */
package io.rondo.testing.simulation;
