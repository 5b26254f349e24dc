package io.rondo.engine.executed.task;

import io.rondo.api.Input;
import io.rondo.api.TaskContext;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.io.SideInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The context of a task that runs in the client, which has the job's files where the user named them. */
public abstract class ClientContext implements TaskContext {
    private final Map<String, String> settings;
    private final Map<String, Path> files = new LinkedHashMap<>();
    private final Function<String, Storage> storages;
    private String input = "";
    private long offset;

    protected ClientContext(Map<String, String> settings, List<Path> files, Function<String, Storage> storages) {
        this.storages = storages;
        this.settings = settings;
        files.forEach(file -> this.files.putIfAbsent(String.valueOf(file.getFileName()), file));
    }

    /** Names the place of the record that the mapper gets next. */
    public void at(String uri, long inputOffset) {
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

    /** The job's files by their names. */
    public Map<String, Path> files() {
        return files;
    }

    @Override
    public Path file(String name) {
        return files.containsKey(name) ? files.get(name) : TaskContext.super.file(name);
    }
}
