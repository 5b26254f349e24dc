/**
 * Plans a job on the client: loads the program, checks its outputs, cuts its inputs into splits and samples keys. Start
 * with {@link io.rondo.engine.planner.JobPlanner}.
 */
package io.rondo.engine.planner;
