/**
 * Plans a job on the client: loads the program, checks its outputs, cuts its inputs into splits and samples keys. Start
 * with {@link io.rondo.engine.planned.job.JobPlanner}.
 */
package io.rondo.engine.planned.job;
