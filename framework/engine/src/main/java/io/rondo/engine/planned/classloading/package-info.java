/** Reads and lends a job's classes, and lets go of them in a process that outlives the job. */
package io.rondo.engine.planned.classloading;
