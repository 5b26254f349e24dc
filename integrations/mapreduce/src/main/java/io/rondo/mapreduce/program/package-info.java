/**
 * A staged Hadoop job as an ordinary Rondo program.
 *
 * <p>Hadoop's own client stages the job, and {@code RondoProvider} submits it as a {@code HadoopProgram}. That
 * program's source reads the staged splits, and its sink drives the job's committer. Without a cluster, its tasks
 * borrow the submitter's class loader, because some classes can be loaded only once in a process.
 *
 * <p>Lower layers reach the Hadoop integration through three services: {@code MainLauncher} for commands,
 * {@code HadoopJobs} for class loaders and recoveries, and {@code HadoopCodecs} for Writables.
 */
package io.rondo.mapreduce.program;
