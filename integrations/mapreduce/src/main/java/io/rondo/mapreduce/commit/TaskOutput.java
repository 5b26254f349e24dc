package io.rondo.mapreduce.commit;

import java.io.IOException;
import java.util.Locale;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.FileOutputCommitter;
import org.apache.hadoop.mapred.FileOutputFormat;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.OutputFormat;
import org.apache.hadoop.mapreduce.RecordWriter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;

/** The output format of one attempt and its committer, in either API. They are made and called as in Hadoop's tasks. */
public final class TaskOutput {
    private final JobConf conf;
    /** Null for the old API. */
    private final OutputFormat<Object, Object> format;

    private final OutputCommitter committer;
    private final Path directory;

    /** Sets the attempt's work path in {@code conf}. */
    @SuppressWarnings("unchecked")
    public TaskOutput(JobConf conf, boolean newApi, TaskAttemptContext context)
            throws IOException, InterruptedException {
        this.conf = conf;
        this.format = newApi ? (OutputFormat<Object, Object>) Committers.newFormat(conf) : null;
        this.committer = newApi ? format.getOutputCommitter(context) : conf.getOutputCommitter();
        this.directory = FileOutputFormat.getOutputPath(conf);
        if (directory != null) {
            FileOutputFormat.setWorkOutputPath(
                    conf,
                    committer instanceof FileOutputCommitter files
                            ? files.getTaskAttemptPath((org.apache.hadoop.mapred.TaskAttemptContext) context)
                            : directory);
        }
    }

    public OutputCommitter committer() {
        return committer;
    }

    /** The one in which the committer works; null if the job has none. */
    public Path directory() {
        return directory;
    }

    /** Whether the format is a {@code FileOutputFormat}. */
    public boolean writesFiles() {
        return format == null
                ? conf.getOutputFormat() instanceof FileOutputFormat
                : format instanceof org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
    }

    @SuppressWarnings("unchecked")
    public RecordWriter<Object, Object> open(TaskAttemptContext context, Reporter reporter)
            throws IOException, InterruptedException {
        if (format != null) {
            return format.getRecordWriter(context);
        }
        String name = String.format(
                Locale.ROOT, "part-%05d", context.getTaskAttemptID().getTaskID().getId());
        org.apache.hadoop.mapred.RecordWriter<Object, Object> old =
                conf.getOutputFormat().getRecordWriter(FileSystem.get(conf), conf, name, reporter);
        return new RecordWriter<>() {
            @Override
            public void write(Object key, Object value) throws IOException {
                old.write(key, value);
            }

            @Override
            public void close(TaskAttemptContext ignored) throws IOException {
                old.close(reporter);
            }
        };
    }
}
