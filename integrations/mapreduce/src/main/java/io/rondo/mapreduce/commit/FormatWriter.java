package io.rondo.mapreduce.commit;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.SinkWriter;
import io.rondo.base.lifecycle.BoundedWait;
import io.rondo.mapreduce.format.FormatSetup;
import io.rondo.mapreduce.job.StagedJob;
import io.rondo.mapreduce.writable.PlainType;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.mapred.FileOutputFormat;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.RecordWriter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskID;
import org.apache.hadoop.mapreduce.TaskType;
import org.slf4j.LoggerFactory;

/** One attempt of a {@link FormatSink}. It calls the format and its committer as one of Hadoop's reducers does. */
final class FormatWriter<K, V> implements SinkWriter<K, V> {
    /** A sink cannot report progress, and each request to a bucket has a time limit of its own. */
    private static final Duration LONGEST_UPLOAD = Duration.ofDays(1);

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
    private boolean writesHiddenFiles;

    FormatWriter(StagedJob job, Attempt attempt, Class<K> keyType, Class<V> valueType) throws IOException {
        this.attempt = attempt;
        this.keys = PlainType.of(keyType);
        this.values = PlainType.of(valueType);
        this.conf = job.conf();
        this.id = new TaskAttemptID(new TaskID(job.id(), TaskType.REDUCE, attempt.task()), attempt.number() - 1);
        this.commit = new AttemptCommit(job, conf, id, () -> {});
        this.scratch = Files.createTempDirectory("rondo-format");
    }

    void begin(CommitPlan plan) throws IOException, InterruptedException {
        FormatSetup.describe(id, conf);
        conf.set(MRConfig.LOCAL_DIR, scratch.toString());
        commit.bind(plan, attempt.job());
        context = Committers.context(conf, id);
        TaskOutput output = new TaskOutput(conf, conf.getUseNewReducer(), context);
        committer = output.committer();
        writesHiddenFiles = plan.isHidden()
                && (output.writesFiles() || FileOutputFormat.class.isAssignableFrom(Committers.format(conf)));
        committer.setupTask(context);
        commit.showOutput();
        writer = output.open(context, Reporter.NULL);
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
        RecordWriter<Object, Object> closing = writer;
        writer = null;
        closing.close(context);
        commit.beforeCommitTask();
        if (committer.needsTaskCommit(context)) {
            committer.commitTask(context);
        }
        committer = null;
        BoundedWait wait = new BoundedWait(LONGEST_UPLOAD);
        try (wait) {
            commit.finish();
        }
        return commit.receipt();
    }

    @Override
    public void close() throws IOException {
        Closeable removal = () -> FileUtil.fullyDelete(scratch.toFile());
        Closeable files = commit::close;
        try (removal;
                files) {
            if (committer != null) {
                closeFailedWriter();
                committer.abortTask(context);
            }
        }
    }

    /** Any but a hidden file stays open, since closing is how some formats, such as that for databases, commit. */
    private void closeFailedWriter() {
        try {
            if (writer != null && writesHiddenFiles) {
                writer.close(context);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(FormatWriter.class).debug("The file of the failed {} cannot be closed.", id, e);
        }
    }
}
