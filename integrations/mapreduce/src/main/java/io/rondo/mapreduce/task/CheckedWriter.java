package io.rondo.mapreduce.task;

import io.rondo.engine.executed.task.WorkerContext;
import java.io.IOException;
import org.apache.hadoop.mapreduce.RecordWriter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;

/** Refuses a record that comes once its writer is being closed. Hadoop's writers and combiners would drop it without a word. */
final class CheckedWriter extends RecordWriter<Object, Object> {
    private final WorkerContext attempt;
    private final RecordWriter<Object, Object> writer;

    /** Volatile, since any thread of the job may write. */
    private volatile boolean closed;

    CheckedWriter(WorkerContext attempt, RecordWriter<Object, Object> writer) {
        this.attempt = attempt;
        this.writer = writer;
    }

    /** It looks again after the write, since the writer may have been closed in between. */
    @Override
    public void write(Object key, Object value) throws IOException, InterruptedException {
        try {
            if (!closed) {
                writer.write(key, value);
            }
        } finally {
            if (closed) {
                attempt.refuseLateRecord();
            }
        }
    }

    @Override
    public void close(TaskAttemptContext context) throws IOException, InterruptedException {
        closed = true;
        writer.close(context);
    }
}
