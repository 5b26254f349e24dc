package io.rondo.mapreduce.task;

import io.rondo.api.TaskContext;
import io.rondo.mapreduce.job.StagedJob;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapred.MapOutputCollector;
import org.apache.hadoop.mapred.RawKeyValueIterator;
import org.apache.hadoop.mapreduce.TaskType;

/**
 * Runs one attempt of a Hadoop task on the calling thread, within an attempt of Rondo, which gets its counters.
 *
 * <p>The loops are Rondo's, around Hadoop's contexts. Those of Hadoop's {@code MapTask} and {@code ReduceTask} do not
 * tell where they failed, count the bytes of all tasks in the JVM, and end the JVM when they lose their master.
 */
public final class HadoopTask {
    static final String WORKING_DIRECTORY = "mapreduce.rondo.task.working-directory";

    private HadoopTask() {}

    /**
     * @param index that of the task's split
     * @param collector null if the job has no reducers. It is initialised, flushed and closed here, and counts its
     *     records with the reporter that it is given. Threads that the mapper starts may call it, one at a time.
     */
    public static void map(StagedJob job, int index, TaskContext context, MapOutputCollector<?, ?> collector)
            throws Exception {
        new HadoopAttempt(job, TaskType.MAP, index, context).run(attempt -> new MapLoop(attempt, collector).run());
    }

    /** @param records those of the task's partition, sorted; the caller closes them */
    public static void reduce(StagedJob job, TaskContext context, RawKeyValueIterator records) throws Exception {
        new HadoopAttempt(job, TaskType.REDUCE, context.task(), context)
                .run(attempt -> new ReduceLoop(attempt, records).run());
    }

    /**
     * The attempt's own directory, with a link to each file of the distributed cache, for the commands that it starts.
     * It is removed with the attempt.
     *
     * @param conf the one that the mapper or reducer was given
     */
    public static Path workingDirectory(Configuration conf) {
        return Path.of(conf.get(WORKING_DIRECTORY, "")).toAbsolutePath();
    }
}
