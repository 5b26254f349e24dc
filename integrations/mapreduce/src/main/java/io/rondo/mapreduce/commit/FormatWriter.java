package io.rondo.mapreduce.commit;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.SinkWriter;
import io.rondo.mapreduce.format.FormatSetup;
import io.rondo.mapreduce.job.StagedJob;
import io.rondo.mapreduce.writable.PlainType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.mapred.FileOutputCommitter;
import org.apache.hadoop.mapred.FileOutputFormat;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.OutputFormat;
import org.apache.hadoop.mapreduce.RecordWriter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskID;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.util.ReflectionUtils;

/** One attempt of a {@link FormatSink}. It calls the format and its committer as one of Hadoop's reducers does. */
final class FormatWriter<K, V> implements SinkWriter<K, V> {
    private final StagedJob job;
    private final Attempt attempt;
    private final Optional<PlainType<K, ?>> keys;
    private final Optional<PlainType<V, ?>> values;
    private final JobConf conf;
    private final AttemptCommit commit;
    private final TaskAttemptID id;
    private final Path scratch;
    private TaskAttemptContext context;

    /** Null unless the task is set up and not yet committed. */
    private OutputCommitter committer;

    private RecordWriter<Object, Object> writer;

    FormatWriter(StagedJob job, Attempt attempt, Class<K> keyType, Class<V> valueType) throws IOException {
        this.job = job;
        this.attempt = attempt;
        this.keys = PlainType.of(keyType);
        this.values = PlainType.of(valueType);
        this.conf = job.conf();
        this.id = new TaskAttemptID(new TaskID(job.id(), TaskType.REDUCE, attempt.task()), attempt.number() - 1);
        this.commit = new AttemptCommit(job, conf, id, () -> {});
        this.scratch = Files.createTempDirectory("rondo-format");
    }

    @SuppressWarnings("unchecked")
    void begin() throws IOException, InterruptedException {
        FormatSetup.describe(id, conf);
        conf.set(MRConfig.LOCAL_DIR, scratch.toString());
        commit.bind(CommitPlan.of(job), attempt.job());
        context = Committers.context(conf, id);
        OutputFormat<Object, Object> format = conf.getUseNewReducer()
                ? ReflectionUtils.newInstance(
                        conf.getClass(MRJobConfig.OUTPUT_FORMAT_CLASS_ATTR, null, OutputFormat.class), conf)
                : null;
        committer = format == null ? conf.getOutputCommitter() : format.getOutputCommitter(context);
        FileOutputFormat.setWorkOutputPath(
                conf,
                committer instanceof FileOutputCommitter files
                        ? files.getTaskAttemptPath((org.apache.hadoop.mapred.TaskAttemptContext) context)
                        : FileOutputFormat.getOutputPath(conf));
        context = Committers.context(conf, id);
        committer.setupTask(context);
        writer = format == null ? ofOldApi() : format.getRecordWriter(context);
    }

    @SuppressWarnings("unchecked")
    private RecordWriter<Object, Object> ofOldApi() throws IOException {
        String name = String.format(Locale.ROOT, "part-%05d", attempt.task());
        org.apache.hadoop.mapred.RecordWriter<Object, Object> old =
                conf.getOutputFormat().getRecordWriter(FileSystem.get(conf), conf, name, Reporter.NULL);
        return new RecordWriter<>() {
            @Override
            public void write(Object key, Object value) throws IOException {
                old.write(key, value);
            }

            @Override
            public void close(TaskAttemptContext ignored) throws IOException {
                old.close(Reporter.NULL);
            }
        };
    }

    @Override
    public void write(K key, V value) throws IOException, InterruptedException {
        writer.write(forHadoop(key, keys), forHadoop(value, values));
    }

    /** The format decides what null means. */
    private static <T> Object forHadoop(T given, Optional<PlainType<T, ?>> plain) {
        return plain.isEmpty() || (given == null && plain.get().type() != Void.class)
                ? given
                : plain.get().wrap(given);
    }

    @Override
    public String prepare() throws IOException, InterruptedException {
        writer.close(context);
        if (committer.needsTaskCommit(context)) {
            commit.beforeCommitTask();
            committer.commitTask(context);
        }
        committer = null;
        commit.finish();
        return commit.receipt();
    }

    /** A failed attempt's writer stays open, since closing is how some formats, such as that for databases, commit. */
    @Override
    public void close() throws IOException {
        try {
            if (committer != null) {
                committer.abortTask(context);
            }
        } finally {
            commit.close();
            FileUtil.fullyDelete(scratch.toFile());
        }
    }
}
