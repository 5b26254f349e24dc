package io.rondo.engine.executed.sampling;

import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.attempt.SharedObjects;
import io.rondo.engine.executed.task.ClientContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The context of a mapper that runs on a sample: its counters and named outputs are discarded. */
final class SamplingContext extends ClientContext implements AutoCloseable {
    private final SharedObjects shared = new SharedObjects();

    SamplingContext(Map<String, String> settings, List<Path> files, Function<String, Storage> storages) {
        super(settings, files, storages);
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
        return shared.get(name, () -> make.apply(this), this::progress);
    }

    @Override
    public void close() {
        shared.close();
    }
}
