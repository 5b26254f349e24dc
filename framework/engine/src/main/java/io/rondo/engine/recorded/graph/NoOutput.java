package io.rondo.engine.recorded.graph;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A sink with nothing to commit, for a job that leaves nothing behind: each job ends with a decision on its outputs.
 *
 * @param records gets each record at once, on its task's thread
 */
public record NoOutput<K, V>(BiConsumer<K, V> records) implements Sink<K, V> {

    @Override
    public String name() {
        return "no output";
    }

    @Override
    public SinkWriter<K, V> open(Attempt attempt) {
        return new SinkWriter<>() {
            @Override
            public void write(K key, V value) {
                records.accept(key, value);
            }

            @Override
            public String prepare() {
                return "";
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public Committer committer(String job, long call) {
        return new Committer() {
            @Override
            public void reserve() {}

            @Override
            public String prepare(List<String> written) {
                return "";
            }

            @Override
            public void publish(String prepared) {}

            @Override
            public void clean(Optional<String> published) {}
        };
    }
}
