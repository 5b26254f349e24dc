/** Reads and writes Avro container files, with Apache Avro. */
package io.rondo.formats.avro;
