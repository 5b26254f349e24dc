/** Tools for the tests of Rondo itself. Authors of jobs use the drivers of {@code rondo-testing}. */
package io.rondo.testing;
