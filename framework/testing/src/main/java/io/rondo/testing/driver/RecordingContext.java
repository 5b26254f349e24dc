package io.rondo.testing.driver;

import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.TaskContext;
import io.rondo.engine.executed.attempt.SharedObjects;
import io.rondo.engine.executed.operator.TaskThread;
import io.rondo.engine.recorded.CounterLimits;
import io.rondo.engine.recorded.CounterNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The context that the code under test gets. It records counters and named outputs. */
final class RecordingContext implements TaskContext {
    private final String attempt;
    private final Given given;
    private final TaskThread thread;
    private final Map<String, Long> counters;
    private final Map<String, List<Pair<Object, Object>>> outputs;

    /** @param stage map or reduce */
    RecordingContext(String stage, Given given) {
        this(stage, given, new TaskThread(), new TreeMap<>(), new TreeMap<>());
    }

    private RecordingContext(
            String stage,
            Given given,
            TaskThread thread,
            Map<String, Long> counters,
            Map<String, List<Pair<Object, Object>>> outputs) {
        this.attempt = stage + "-00000-0";
        this.given = given;
        this.thread = thread;
        this.counters = counters;
        this.outputs = outputs;
    }

    /** The context of the reducer after the shuffle, with the same counters and outputs. */
    RecordingContext afterShuffle() {
        return new RecordingContext("reduce", given, thread, counters, outputs);
    }

    /** A job's settings, its files by name, and the objects that its tasks share. */
    record Given(Map<String, String> settings, Map<String, Path> files, SharedObjects shared) {
        Given {
            settings = Map.copyOf(settings);
            files = Map.copyOf(files);
        }
    }

    @Override
    public Path file(String name) {
        return given.files().containsKey(name) ? given.files().get(name) : TaskContext.super.file(name);
    }

    @Override
    public <T> T shared(String name, Function1<TaskContext, T> make) throws Exception {
        return given.shared().get(name, () -> make.apply(this));
    }

    @Override
    public String job() {
        return "test";
    }

    @Override
    public String attempt() {
        return attempt;
    }

    @Override
    public int task() {
        return 0;
    }

    @Override
    public Counter counter(String group, String name) {
        thread.require();
        String key = CounterNames.of(group, name);
        CounterLimits.check(key, 0); // these may be the counters of two tasks
        return new Counter() {
            @Override
            public void add(long amount) {
                thread.require();
                counters.merge(key, amount, Long::sum);
            }

            @Override
            public long value() {
                return counters.getOrDefault(key, 0L);
            }
        };
    }

    @Override
    public Map<String, String> settings() {
        return given.settings();
    }

    @Override
    public <K, V> Emitter<K, V> output(String name) {

        return guarded((key, value) -> outputs.computeIfAbsent(name, unused -> new ArrayList<>())
                .add(new Pair<>(Serialised.copy(key), Serialised.copy(value))));
    }

    /** An emitter that refuses other threads, as on a cluster. */
    <K, V> Emitter<K, V> guarded(Emitter<K, V> out) {
        return (key, value) -> {
            thread.require();
            out.emit(key, value);
        };
    }

    /** Throws the refusal of another thread, if there was one, even if that thread caught it. */
    void check() {
        thread.check();
    }

    <K, V> Outcome<K, V> outcome(List<Pair<K, V>> emitted) {
        check();
        return new Outcome<>(emitted, counters, outputs);
    }
}
