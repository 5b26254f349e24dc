/**
 * Hadoop's input and output formats for Rondo programs. The packages below run Hadoop's own jobs.
 *
 * <p>{@code docs/hadoop-jobs.md} describes how those jobs run. The rarer rules follow here.
 *
 * <h2>Libraries</h2>
 *
 * <p>If a job has its own copy of one of Hadoop's libraries, {@code mapreduce.job.user.classpath.first} decides which
 * copy is used. In addition:
 *
 * <ul>
 *   <li>SLF4J and Commons CLI always come from Hadoop.
 *   <li>Versions are read from Maven's {@code pom.properties}. A copy without that file counts as the newer one.
 * </ul>
 *
 * <h2>JVM options</h2>
 *
 * <p>Options come from {@code mapreduce.map.java.opts}, its twin for reduces, or {@code mapred.child.java.opts}.
 * {@code -Xmx} sets {@code rondo.task-memory}. The tasks' JVM starts with {@code -D}, {@code -XX:}, {@code -Xss},
 * {@code -ea} and {@code --add-opens}. Other memory sizes, GC logs and {@code -XX:} options that Java has removed are
 * dropped. Agents are dropped with a warning. If the options of maps and reduces differ, each attempt gets its own JVM.
 * Tasks in the submitter's process get no options, as on Hadoop's local runner.
 *
 * <h2>Counters</h2>
 *
 * <ul>
 *   <li>{@code MAP_OUTPUT_MATERIALIZED_BYTES} and {@code REDUCE_SHUFFLE_BYTES} measure Rondo's files, and are listed as
 *       {@code rondo.map-output-bytes} and {@code rondo.reduce-input-bytes}.
 *   <li>{@code SPILLED_RECORDS} counts what Rondo's sorts and merges write to disk. It is the sum of
 *       {@code rondo.map-output-records} and {@code rondo.spilled-sort-records}.
 *   <li>{@code TOTAL_LAUNCHED_MAPS} counts tasks, not attempts.
 *   <li>File system counters leave out what your own threads read and write apart from the job's reader and writer.
 * </ul>
 *
 * <p>For 950 counters to fit into a task's report, a counter's name and group may together take 38 bytes on average.
 *
 * <h2>Combiners</h2>
 *
 * <p>With many distinct records, combining takes up to about 130 MB of heap for each running map, in addition to the
 * sort. It takes less, and the combiner runs more often, if the worker that runs the job's first map has less than 300
 * MB of {@code rondo.worker-memory} per slot.
 *
 * <p>A combiner runs at about the points where Hadoop would spill with the job's {@code mapreduce.task.io.sort.mb}. Its
 * output is sorted again.
 *
 * <h2>Committers of your own</h2>
 *
 * <ul>
 *   <li>The committer overrides {@code commitTask} or another step for tasks. The step is called as in Hadoop, so it is
 *       called again if the task is repeated. Speculation is off.
 *   <li>The committer overrides {@code commitJob}. If {@code commitJob} is interrupted, the job fails, unless the class
 *       also overrides {@code isCommitJobRepeatable}. {@code commitJob} may take up to a day.
 *   <li>The committer sets its own fields in {@code setupJob}. {@code commitJob} may run in another process. Text,
 *       numbers, enums, paths and the usual collections of these are carried over to it. For other values,
 *       {@code setupJob} is called again in that process if {@code isRecoverySupported} returns true; otherwise the job
 *       fails.
 * </ul>
 *
 * <h2>Streaming</h2>
 *
 * <p>With Hadoop's jar, a command such as {@code head} may leave up to 128 KiB of its input unread. With
 * {@code stream.minRecWrittenToEnableSkip_=N}, a mapper or reducer may stop anywhere once it has printed N records.
 *
 * <p>{@code -mapdebug} and {@code -reducedebug} do not run their script, and a warning says so.
 *
 * <h2>Submissions</h2>
 *
 * <p>If the master's answer to a submission is lost, the job may be running nevertheless. Rondo prints an error that
 * says so, and waiting for the job throws that error. The command then fails, unless the program calls
 * {@code System.exit(0)}.
 *
 * <h2>How mapred job differs</h2>
 *
 * <p>{@code -list} shows only Hadoop's jobs. {@code bin/jobs list} shows all jobs, with Hadoop's id after the name.
 *
 * <p>{@code -logs} works while a job runs. If you name no attempt, it prints the logs of all attempts.
 *
 * <p>There are no history files for {@code -history}, and a job's {@code job.xml} is removed when the job ends.
 *
 * <p>A task's report shows a progress of 0 until the task is done.
 */
@IntegrationRoot(callers = {"program", "shuffle", "task"})
package io.rondo.mapreduce;

import io.rondo.base.integration.IntegrationRoot;
