package io.rondo.engine.executed.sampling;

import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Input;
import io.rondo.api.TaskContext;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.attempt.SharedObjects;
import io.rondo.engine.executed.io.SideInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The context of a mapper that runs on a sample: its counters and named outputs are discarded. It runs in the client,
 * which has the job's files where the user named them.
 */
final class SamplingContext implements TaskContext, AutoCloseable {
    private final Map<String, String> settings;
    private final Map<String, Path> files = new HashMap<>();
    private final Function<String, Storage> storages;
    private final SharedObjects shared = new SharedObjects();
    private String input = "";
    private long offset;

    SamplingContext(Map<String, String> settings, List<Path> files, Function<String, Storage> storages) {
        this.storages = storages;
        this.settings = settings;
        files.forEach(file -> this.files.putIfAbsent(String.valueOf(file.getFileName()), file));
    }

    /** Names the place of the record that the mapper gets next. */
    void at(String uri, long inputOffset) {
        input = uri;
        offset = inputOffset;
    }

    @Override
    public String input() {
        return input;
    }

    @Override
    public long inputOffset() {
        return offset;
    }

    @Override
    public Map<String, String> settings() {
        return settings;
    }

    @Override
    public <K, V> RecordReader<K, V> read(Input<K, V> side) throws IOException {
        return SideInputs.read(side, settings, storages, this::progress);
    }

    @Override
    public Path file(String name) {
        return files.containsKey(name) ? files.get(name) : TaskContext.super.file(name);
    }

    @Override
    public String job() {
        return "sample";
    }

    @Override
    public String attempt() {
        return "sample-00000-0";
    }

    @Override
    public int task() {
        return 0;
    }

    @Override
    public Counter counter(String group, String name) {
        return new Counter() {
            private long value;

            @Override
            public void add(long amount) {
                value += amount;
            }

            @Override
            public long value() {
                return value;
            }
        };
    }

    @Override
    public <K, V> Emitter<K, V> output(String name) {
        return (key, value) -> {};
    }

    @Override
    public <T> T shared(String name, Function1<TaskContext, T> make) throws Exception {
        return shared.get(name, () -> make.apply(this));
    }

    @Override
    public void close() {
        shared.close();
    }
}
