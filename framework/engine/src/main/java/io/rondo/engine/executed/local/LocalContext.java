package io.rondo.engine.executed.local;

import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.io.InputPosition;
import io.rondo.engine.executed.io.TaskOutputs;
import io.rondo.engine.executed.operator.StrictEmitter;
import io.rondo.engine.executed.operator.TaskThread;
import io.rondo.engine.executed.task.ClientContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The context that user code gets in a local run. */
final class LocalContext extends ClientContext {
    private final String attempt;
    private final int task;
    private final TaskOutputs outputs;
    private final KeptCounters counters;
    private final TaskThread thread = new TaskThread();
    private final Map<String, StrictEmitter<Object, Object>> named = new TreeMap<>();
    private final InputPosition position = new InputPosition();
    private final Cursor cursor = position.cursor();

    LocalContext(
            String attempt,
            int task,
            List<Path> files,
            Map<String, String> settings,
            TaskOutputs outputs,
            KeptCounters counters,
            Function<String, Storage> storages) {
        super(settings, files, storages);
        this.attempt = attempt;
        this.task = task;
        this.outputs = outputs;
        this.counters = counters;
    }

    InputPosition position() {
        return position;
    }

    @Override
    public void at(String uri, long inputOffset) {
        super.at(uri, inputOffset);
        position.record(uri, inputOffset);
    }

    @Override
    public String job() {
        return "local";
    }

    @Override
    public String attempt() {
        return attempt;
    }

    @Override
    public int task() {
        return task;
    }

    @Override
    public Counter counter(String group, String name) {
        return counters.counter(group, name);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, V> Emitter<K, V> output(String name) {

        thread.require(); // the emitter serves the thread that makes it
        return (Emitter<K, V>) named.computeIfAbsent(name, asked -> new StrictEmitter<>(outputs.named(asked)));
    }

    /** Throws the failure of an earlier write to a named output, even if user code caught it. */
    void check() {
        thread.check();
        named.values().forEach(StrictEmitter::check);
    }

    @Override
    public String input() {
        return cursor.offset() == Cursor.BY_KEY ? super.input() : (String) cursor.place();
    }

    @Override
    public long inputOffset() {
        return cursor.offset() == Cursor.BY_KEY ? super.inputOffset() : cursor.offset();
    }
}
