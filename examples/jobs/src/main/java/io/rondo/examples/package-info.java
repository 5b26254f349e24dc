/**
 * Example programs and workflows, which use only the API, the formats, the client and the JDK, but for the
 * generator of TPC-H. Start with {@link io.rondo.examples.WordCount}.
 */
package io.rondo.examples;
