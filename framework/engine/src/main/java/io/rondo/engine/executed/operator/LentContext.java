package io.rondo.engine.executed.operator;

import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.engine.executed.morsel.ResultWriter;

/**
 * The task as the mapper or reducer of a lent thread sees it. The task's own instance has counted and written in its
 * {@code setup}, so these calls of a further instance are ignored. Its {@code cleanup} runs on the task's thread, and may add
 * what the instance has tallied.
 */
final class LentContext extends RecordContext {
    private final ResultWriter results;
    private final Thread thread = Thread.currentThread();

    LentContext(TaskContext task, ResultWriter results) {
        super(task);
        this.results = results;
    }

    @Override
    public Counter counter(String group, String name) {
        Counter counter = task.counter(group, name);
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
    public <K, V> Emitter<K, V> output(String name) {
        if (Thread.currentThread() == thread && results.isAtRecord()) {
            results.open(name);
        }
        return (key, value) -> {
            if (Thread.currentThread() != thread) { // a cleanup, or a thread of the user's: the task refuses both
                task.output(name).emit(key, value);
            } else if (results.isAtRecord()) {
                results.addMutable(name, key, value);
            }
        };
    }

    @Override
    public String input() {
        return results.isAtRecordOfInput() ? results.input() : task.input();
    }

    @Override
    public long inputOffset() {
        return results.isAtRecordOfInput() ? results.offset() : 0;
    }
}
