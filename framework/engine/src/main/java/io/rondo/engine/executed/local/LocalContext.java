package io.rondo.engine.executed.local;

import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.Input;
import io.rondo.api.TaskContext;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.io.SideInputs;
import io.rondo.engine.executed.io.TaskOutputs;
import io.rondo.engine.executed.operator.TaskThread;
import io.rondo.engine.executed.task.StrictEmitter;
import io.rondo.plan.spi.LocalEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The context that user code gets in a local run. */
final class LocalContext implements TaskContext, Cursor.Origins {
    private final String attempt;
    private final int task;
    private final LocalEngine.Job job;
    private final Map<String, String> settings;
    private final TaskOutputs outputs;
    private final KeptCounters counters;
    private final TaskThread thread = new TaskThread();
    private final Map<String, StrictEmitter<Object, Object>> named = new TreeMap<>();
    private final Function<String, Storage> storages;
    private final Cursor cursor = new Cursor(this);
    private String input = "";
    private long offset;

    LocalContext(
            String attempt,
            int task,
            LocalEngine.Job job,
            Map<String, String> settings,
            TaskOutputs outputs,
            KeptCounters counters,
            Function<String, Storage> storages) {
        this.storages = storages;
        this.attempt = attempt;
        this.task = task;
        this.job = job;
        this.settings = settings;
        this.outputs = outputs;
        this.counters = counters;
    }

    void at(String uri, long inputOffset) {
        input = uri;
        offset = inputOffset;
    }

    Cursor cursor() {
        return cursor;
    }

    @Override
    public Object place(int row) {
        return input;
    }

    @Override
    public long offset(int row) {
        return offset;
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
    public Map<String, String> settings() {
        return settings;
    }

    @Override
    public <K, V> RecordReader<K, V> read(Input<K, V> side) throws IOException {
        return SideInputs.read(side, settings, storages, this::progress);
    }

    Map<String, Path> files() {
        Map<String, Path> byName = new TreeMap<>();
        job.files().forEach(file -> byName.putIfAbsent(file.getFileName().toString(), file));
        return byName;
    }

    @Override
    public Path file(String name) {
        return job.files().stream()
                .filter(file -> file.getFileName().toString().equals(name))
                .findFirst()
                .orElseGet(() -> TaskContext.super.file(name));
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
        return cursor.offset() == Cursor.BY_KEY ? input : (String) cursor.place();
    }

    @Override
    public long inputOffset() {
        return cursor.offset() == Cursor.BY_KEY ? offset : cursor.offset();
    }
}
