/** Object stores on loopback for tests, with a client that shares no code with Rondo's, and a proxy that fails. */
package io.rondo.testing.s3;
