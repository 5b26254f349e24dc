/** Spark as another engine on the Iceberg tables of benchmarks and tests. */
package io.rondo.peers;
