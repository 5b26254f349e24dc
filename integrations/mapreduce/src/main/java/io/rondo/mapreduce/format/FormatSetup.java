package io.rondo.mapreduce.format;

import io.rondo.api.IllegalPlan;
import io.rondo.dfs.hadoop.JobFileSystems;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.mapreduce.writable.Writables;
import java.net.URI;
import java.util.Map;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskType;

/**
 * A format of either of Hadoop's APIs, with what a program has said of it.
 *
 * @param path empty if the settings alone say where the records are
 */
public record FormatSetup(String path, Class<?> format, Map<String, String> settings) {
    public FormatSetup {
        settings = Map.copyOf(settings);
        Writables.refuseOtherHadoop(format);
    }

    /** Returns whether the format has the new API. Throws {@link IllegalPlan} if it has neither. */
    public boolean hasNewApi(Class<?> ofNewApi, Class<?> ofOldApi) {
        if (!ofNewApi.isAssignableFrom(format) && !ofOldApi.isAssignableFrom(format)) {
            throw new IllegalPlan(
                    format.getName() + " is neither an " + ofNewApi.getName() + " nor an " + ofOldApi.getName() + ".");
        }
        return ofNewApi.isAssignableFrom(format);
    }

    /** Hadoop's paths have no escapes, and those of Rondo's local files do. */
    public Path hadoopPath() {
        if (path.startsWith("rondo:")) {
            return new Path(path);
        }
        String uri = new PathResolution(true).uri(path);
        return uri.startsWith("file:") && !path.startsWith("file:") ? new Path(URI.create(uri)) : new Path(uri);
    }

    /** A new configuration, which reaches files with the rights of the job that this thread works for. */
    public JobConf conf() {
        JobFileSystems.useThoseOfThread(null);
        JobConf conf = new JobConf();
        conf.setClassLoader(Thread.currentThread().getContextClassLoader());
        JobFileSystems.inherit(conf);
        settings.forEach(conf::set);
        JobFileSystems.adapt(conf);
        return conf;
    }

    /** Sets what formats expect to find in a task's configuration. */
    public static void describe(TaskAttemptID attempt, JobConf conf) {
        conf.set(MRJobConfig.ID, attempt.getJobID().toString());
        conf.set(MRJobConfig.TASK_ID, attempt.getTaskID().toString());
        conf.set(MRJobConfig.TASK_ATTEMPT_ID, attempt.toString());
        conf.setInt(MRJobConfig.TASK_PARTITION, attempt.getTaskID().getId());
        conf.setBoolean(MRJobConfig.TASK_ISMAP, attempt.getTaskType() == TaskType.MAP);
    }

    /** Leaves out the settings, which may hold secrets. */
    @Override
    public String toString() {
        return path.isEmpty() ? format.getName() : path;
    }
}
