package io.rondo.mapreduce.task;

import io.rondo.api.TaskContext;
import io.rondo.base.lifecycle.TaskStreams;
import io.rondo.engine.executed.task.WorkerContext;
import io.rondo.mapreduce.classes.LibraryOrder;
import io.rondo.mapreduce.commit.AttemptCommit;
import io.rondo.mapreduce.commit.TaskOutput;
import io.rondo.mapreduce.job.HadoopCounters;
import io.rondo.mapreduce.job.StagedJob;
import io.rondo.mapreduce.streaming.StreamingTasks;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapTask;
import org.apache.hadoop.mapred.ReduceTask;
import org.apache.hadoop.mapred.Task;
import org.apache.hadoop.mapred.TaskAttemptContextImpl;
import org.apache.hadoop.mapred.TaskAttemptID;
import org.apache.hadoop.mapred.TaskID;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What comes before and after the loop of a map or reduce: its settings, directories, committer and counters. */
final class HadoopAttempt {
    private static final Logger LOG = LoggerFactory.getLogger(HadoopAttempt.class);

    private static final Pattern PROPERTY = Pattern.compile("(?<!\\S)-D([^\\s=]+)=?((?:\"[^\"]*\"|'[^']*'|\\S)*)");

    final StagedJob job;
    final WorkerContext context;
    final JobConf conf;
    final TaskAttemptID id;
    /** It is never run, but collectors and combiners ask for it. */
    final Task task;

    final AttemptReporter reporter;
    final FileTraffic traffic;

    TaskOutput output;
    JobSurroundings surroundings;
    private boolean aborting;

    interface Loop {
        void run(HadoopAttempt attempt) throws Exception;
    }

    HadoopAttempt(StagedJob job, TaskType type, int index, TaskContext context) {
        this.job = job;
        this.context = (WorkerContext) context;
        this.conf = job.conf();
        HadoopCounters.allowThoseOf(conf);
        this.id = new TaskAttemptID(new TaskID(job.id(), type, index), this.context.attemptNumber());
        String file = job.confFile().toString();
        this.task = type == TaskType.MAP
                ? new MapTask(file, id, index, null, 1)
                : new ReduceTask(file, id, index, conf.getNumMapTasks(), 1);
        this.reporter = new AttemptReporter(task, this.context);
        this.traffic = new FileTraffic(reporter.counters());
    }

    boolean usesNewApi() {
        return task.isMapTask() ? conf.getUseNewMapper() : conf.getUseNewReducer();
    }

    void run(Loop loop) throws Exception {
        Path directory = JobSurroundings.directory(context).resolve(id.toString());
        try {
            configure(directory);
            surroundings = context.ofJob(JobSurroundings.class, () -> new JobSurroundings(job, context));
            if (surroundings.ownsProcess()) {
                setSystemProperties();
            }
            surroundings.around(conf, context::progress, () -> runCommitted(loop));
        } catch (RuntimeException e) {
            throw unwrapped(e);
        } catch (LinkageError e) {
            throw withAdvice(e);
        } finally {
            FileUtil.fullyDelete(directory.toFile(), true);
        }
    }

    /** For those with the worker's variables, and for jobs whose client passes no options to the JVM's start. */
    private void setSystemProperties() {
        String own = task.isMapTask() ? MRJobConfig.MAP_JAVA_OPTS : MRJobConfig.REDUCE_JAVA_OPTS;
        Matcher property = PROPERTY.matcher(conf.get(own, conf.get("mapred.child.java.opts", "")));
        while (property.find()) {
            System.setProperty(property.group(1), property.group(2).replaceAll("[\"']", ""));
        }
    }

    private void configure(Path directory) throws IOException {
        Path work = Files.createDirectories(directory.resolve("work"));
        conf.set(HadoopTask.WORKING_DIRECTORY, work.toString());
        conf.set(
                MRConfig.LOCAL_DIR,
                Files.createDirectories(directory.resolve("local")).toString());
        conf.set(
                MRJobConfig.JOB_LOCAL_DIR,
                Files.createDirectories(directory.resolveSibling("shared")).toString());
        conf.setBoolean(MRJobConfig.SKIP_RECORDS, false);
        StreamingTasks.replace(conf, work);
        task.localizeConfiguration(conf);
        task.setConf(conf);
    }

    @SuppressWarnings("try") // the reports go on for the time of the block
    private void runCommitted(Loop loop) throws Exception {
        TaskAttemptContext hadoop = new TaskAttemptContextImpl(conf, id) {
            @Override
            public void progress() {
                if (!aborting) { // it throws for a killed attempt
                    reporter.progress();
                }
            }

            @Override
            public org.apache.hadoop.mapred.Counters.Counter getCounter(Enum<?> name) {
                return reporter.getCounter(name);
            }

            @Override
            public org.apache.hadoop.mapred.Counters.Counter getCounter(String group, String name) {
                return reporter.getCounter(group, name);
            }
        };
        traffic.begin();
        try (AttemptReporter.Reports reports = reporter.start()) {
            AttemptCommit commit = AttemptCommit.begin(job, conf, id, context);
            output = new TaskOutput(conf, usesNewApi(), hadoop);
            OutputCommitter committer = output.committer();
            try {
                committer.setupTask(hadoop);
                JobSurroundings.addDefaults(conf, commit.showOutput());
                loop.run(this);
                context.positionBy(() -> "");
                context.dropForeignInterrupt();
                context.progress();
                TaskStreams.current().releaseAll(); // the committer may move these files
                commit.beforeCommitTask();
                if (committer.needsTaskCommit(hadoop)) {
                    committer.commitTask(hadoop);
                }
            } catch (Exception | Error e) {
                abort(hadoop);
                throw e;
            }
            commit.finish();
        }
        traffic.finish();
        context.addCounters(HadoopCounters.ofTask(reporter.counters()));
        context.positionBy(null);
    }

    /** A killed attempt is interrupted, which would keep its committer from cleaning up. */
    private void abort(TaskAttemptContext hadoop) {
        aborting = true;
        boolean interrupted = Thread.interrupted();
        try {
            output.committer().abortTask(hadoop);
        } catch (IOException | RuntimeException e) {
            LOG.warn("The committer could not abort {}: {}", id, e.toString());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Hadoop wraps what constructors, {@code configure} and the threads of a mapper throw. */
    private static Exception unwrapped(RuntimeException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && isWrapper(cause)) {
            cause = cause.getCause();
        }
        if (cause instanceof Error error) {
            throw withAdvice(error);
        }
        return cause instanceof Exception exception ? exception : failure;
    }

    private static Error withAdvice(Error failure) {
        Optional<String> advice =
                LibraryOrder.advice(failure, Thread.currentThread().getContextClassLoader());
        if (advice.isEmpty()) {
            return failure;
        }
        LinkageError advised = new LinkageError(advice.get(), failure);
        advised.setStackTrace(new StackTraceElement[0]);
        return advised;
    }

    private static boolean isWrapper(Throwable e) {
        StackTraceElement[] trace = e.getStackTrace();
        return e instanceof InvocationTargetException
                || e instanceof UndeclaredThrowableException
                || (e.getClass() == RuntimeException.class
                        && trace.length > 0
                        && trace[0].getClassName()
                                .matches("org\\.apache\\.hadoop\\.(util|conf|mapred|mapreduce)\\..*"));
    }
}
