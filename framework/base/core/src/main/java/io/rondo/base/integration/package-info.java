/** Finds the jars for outside systems, such as HDFS, and loads them when a job needs them. */
package io.rondo.base.integration;
