/** Hadoop's client protocol, served by one of Rondo's engines. */
package io.rondo.mapreduce.client;
