package io.rondo.mapreduce.commit;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.JobContextImpl;
import org.apache.hadoop.mapred.TaskAttemptContextImpl;
import org.apache.hadoop.mapreduce.JobContext;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.OutputFormat;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskID;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.lib.output.FileOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.LazyOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.apache.hadoop.util.ReflectionUtils;

/** Finds the committer and the format of a job as Hadoop does, in either API. */
final class Committers {
    private Committers() {}

    private static boolean usesNewApi(JobConf conf) {
        return conf.getNumReduceTasks() > 0 ? conf.getUseNewReducer() : conf.getUseNewMapper();
    }

    static JobContext context(JobConf conf, JobID job) {
        return new JobContextImpl(conf, org.apache.hadoop.mapred.JobID.downgrade(job));
    }

    static TaskAttemptContext context(JobConf conf, TaskAttemptID attempt) {
        return new TaskAttemptContextImpl(conf, org.apache.hadoop.mapred.TaskAttemptID.downgrade(attempt));
    }

    /** The one for the steps of the whole job. */
    static OutputCommitter ofJob(JobConf conf, JobID job) throws IOException, InterruptedException {
        TaskAttemptContext context = context(conf, new TaskAttemptID(new TaskID(job, TaskType.MAP, 0), 0));
        return usesNewApi(conf) ? newFormat(conf).getOutputCommitter(context) : conf.getOutputCommitter();
    }

    static OutputFormat<?, ?> newFormat(JobConf conf) {
        return ReflectionUtils.newInstance(
                conf.getClass(MRJobConfig.OUTPUT_FORMAT_CLASS_ATTR, TextOutputFormat.class, OutputFormat.class), conf);
    }

    /** The class that writes the records, also behind a {@code LazyOutputFormat}. */
    static Class<?> format(JobConf conf) {
        Class<?> named = (usesNewApi(conf) ? newFormat(conf) : conf.getOutputFormat()).getClass();
        boolean lazy = named == LazyOutputFormat.class || named == org.apache.hadoop.mapred.lib.LazyOutputFormat.class;
        return lazy ? conf.getClass(LazyOutputFormat.OUTPUT_FORMAT, named) : named;
    }

    static void checkOutputSpecs(JobConf conf, JobID job) throws IOException, InterruptedException {
        if (usesNewApi(conf)) {
            newFormat(conf).checkOutputSpecs(context(conf, job));
        } else {
            conf.getOutputFormat().checkOutputSpecs(FileSystem.get(conf), conf);
        }
    }

    static boolean isForFiles(OutputCommitter committer) {
        return committer instanceof FileOutputCommitter
                || committer instanceof org.apache.hadoop.mapred.FileOutputCommitter;
    }

    /** The classes of a committer that are not those of Hadoop's framework, the most derived first. */
    static List<Class<?>> ownClasses(OutputCommitter committer) {
        Set<Class<?>> ofHadoop = Set.of(
                FileOutputCommitter.class,
                org.apache.hadoop.mapred.FileOutputCommitter.class,
                OutputCommitter.class,
                org.apache.hadoop.mapred.OutputCommitter.class);
        return Stream.<Class<?>>iterate(committer.getClass(), type -> !ofHadoop.contains(type), Class::getSuperclass)
                .toList();
    }

    static boolean overrides(OutputCommitter committer, Set<String> methods) {
        return ownClasses(committer).stream()
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .map(Method::getName)
                .anyMatch(methods::contains);
    }
}
