/** What a Hadoop installation loads first of Rondo's jar. It runs on Java 8. */
package io.rondo.mapreduce.installed;
