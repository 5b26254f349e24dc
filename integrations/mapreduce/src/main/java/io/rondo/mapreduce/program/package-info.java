/** A staged Hadoop job as an ordinary Rondo program. */
package io.rondo.mapreduce.program;
