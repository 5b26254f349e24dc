package io.rondo.engine.executed.operator;

import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.Input;
import io.rondo.api.TaskContext;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.executed.morsel.ResultWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The task as the mapper or reducer of a lent thread sees it. The task's own instance has counted and written in its
 * {@code setup}, so these calls of a further instance are ignored. Its {@code cleanup} runs on the task's thread, and may add
 * what the instance has tallied.
 */
record LentContext(TaskContext shared, ResultWriter results, Thread thread) implements TaskContext {
    @Override
    public String job() {
        return shared.job();
    }

    @Override
    public String attempt() {
        return shared.attempt();
    }

    @Override
    public int task() {
        return shared.task();
    }

    @Override
    public Counter counter(String group, String name) {
        Counter counter = shared.counter(group, name);
        return new Counter() {
            @Override
            public void add(long amount) {
                if (results.isAtRecord() || Thread.currentThread() != thread) {
                    counter.add(amount);
                }
            }

            @Override
            public long value() {
                return counter.value();
            }
        };
    }

    @Override
    public void progress() {
        shared.progress();
    }

    @Override
    public Map<String, String> settings() {
        return shared.settings();
    }

    @Override
    public Path file(String name) {
        return shared.file(name);
    }

    @Override
    public <K, V> RecordReader<K, V> read(Input<K, V> files) throws IOException {
        return shared.read(files);
    }

    @Override
    public <K, V> Emitter<K, V> output(String name) {
        if (Thread.currentThread() == thread && results.isAtRecord()) {
            results.open(name);
        }
        return (key, value) -> {
            if (Thread.currentThread() != thread) { // a cleanup, or a thread of the user's: the task refuses both
                shared.output(name).emit(key, value);
            } else if (results.isAtRecord()) {
                results.addMutable(name, key, value);
            }
        };
    }

    @Override
    public String input() {
        return results.isAtRecordOfInput() ? results.input() : shared.input();
    }

    @Override
    public long inputOffset() {
        return results.isAtRecordOfInput() ? results.offset() : 0;
    }
}
