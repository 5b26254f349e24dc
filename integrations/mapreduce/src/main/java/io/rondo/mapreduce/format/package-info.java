/** Any of Hadoop's input formats as a source, and what it shares with the sink for output formats. */
package io.rondo.mapreduce.format;
