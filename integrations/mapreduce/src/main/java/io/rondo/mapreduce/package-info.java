/** Hadoop's input and output formats for Rondo programs. The packages below run Hadoop's own jobs. */
package io.rondo.mapreduce;
