/**
 * Plans a job on the client: loads and defines the program, cuts its inputs into splits and samples keys. Start with {@link
 * io.rondo.engine.planned.job.JobPlanner}. It is told in a {@link io.rondo.engine.planned.job.Workload} what the job reads
 * and writes, and asks no target.
 *
 * <p>The planner knows the slots and the memory of this machine, or of the cluster's workers. {@code InputWork} cuts an
 * input so that each slot gets equally many splits. {@code ReducerCount} gives a sort enough partitions for each to fit
 * into a task's memory, up to 1,000. So that outputs do not fall into tiny files, it assumes at least 64 MiB for each
 * task. A task with less memory spills. {@code StatefulSteps} exempts the steps that could see a task's borders from
 * both rules.
 */
package io.rondo.engine.planned.job;
