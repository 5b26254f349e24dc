/** Tries the stated limits, and an embedded engine that runs for long, each in a JVM with a small heap. */
package io.rondo.tests.limits;
