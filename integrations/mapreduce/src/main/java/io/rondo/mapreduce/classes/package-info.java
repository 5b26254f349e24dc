/**
 * The classes of a Hadoop job: their loader, copies of them, which keep the static fields of its tasks apart, and what
 * their bytecode tells about the way in which the job must run.
 */
package io.rondo.mapreduce.classes;
