/** The expected answers of TPC-H, for the tests of each engine. */
package io.rondo.testing.tpch;
