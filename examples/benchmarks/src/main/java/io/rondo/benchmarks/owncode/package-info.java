/** Jobs whose work lies in their own code. Rondo, parallel streams, Hadoop and Spark all call the same classes. */
package io.rondo.benchmarks.owncode;
