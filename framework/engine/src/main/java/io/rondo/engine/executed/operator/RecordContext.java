package io.rondo.engine.executed.operator;

import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Input;
import io.rondo.api.TaskContext;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.loop.Cursor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The task as a thread sees it that works on another record than the task's own thread does. For that thread. */
class RecordContext implements TaskContext {
    final TaskContext task;

    private Cursor.Origins origins;
    private int row;

    RecordContext(TaskContext task) {
        this.task = task;
    }

    /** Names the record that the thread works on next. It must be called before {@link #input}. */
    final void at(Cursor.Origins ofRows, int index) {
        origins = ofRows;
        row = index;
    }

    @Override
    public String input() {
        return offset() != Cursor.BY_KEY && origins.place(row) instanceof String uri ? uri : "";
    }

    @Override
    public long inputOffset() {
        long offset = offset();
        return offset == Cursor.BY_KEY ? 0 : offset;
    }

    /** The threads that share a batch take turns, since its reader may have to search for the offset. */
    private long offset() {
        Cursor.Origins ofRows = origins;
        synchronized (ofRows) {
            return ofRows.offset(row);
        }
    }

    @Override
    public String job() {
        return task.job();
    }

    @Override
    public String attempt() {
        return task.attempt();
    }

    @Override
    public int task() {
        return task.task();
    }

    @Override
    public Counter counter(String group, String name) {
        return task.counter(group, name);
    }

    @Override
    public void progress() {
        task.progress();
    }

    @Override
    public Map<String, String> settings() {
        return task.settings();
    }

    @Override
    public Path file(String name) {
        return task.file(name);
    }

    @Override
    public <K, V> RecordReader<K, V> read(Input<K, V> files) throws IOException {
        return task.read(files);
    }

    @Override
    public <T> T shared(String name, Function1<TaskContext, T> make) throws Exception {
        return task.shared(name, make);
    }

    @Override
    public <K, V> Emitter<K, V> output(String name) {
        return task.output(name);
    }
}
