/** Lets go of a job's classes in a process that outlives the job. */
package io.rondo.engine.planned.loading;
