package io.rondo.minicluster.connectors;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A sink in this JVM's memory, which notes each step of its commit and fails where a test wants. */
final class Ledger implements Sink<Object, Long> {
    private static final Map<String, Ledger> ALL = new ConcurrentHashMap<>();

    final List<String> steps = new CopyOnWriteArrayList<>();
    final List<Long> calls = new CopyOnWriteArrayList<>();
    final List<Attempt> attempts = new CopyOnWriteArrayList<>();
    final Map<String, List<Long>> hidden = new ConcurrentHashMap<>();
    volatile List<Long> published;

    private final String name = "ledger " + UUID.randomUUID();
    private final Map<String, Queue<Exception>> failures = new ConcurrentHashMap<>();

    Ledger() {
        ALL.put(name, this);
    }

    static Ledger named(String name) {
        return ALL.get(name);
    }

    Ledger failing(String step, int times, Exception failure) {
        failures.put(step, new ConcurrentLinkedQueue<>(Collections.nCopies(times, failure)));
        return this;
    }

    private void mayFail(String step) throws Exception {
        Exception failure = failures.containsKey(step) ? failures.get(step).poll() : null;
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public SinkWriter<Object, Long> open(Attempt attempt) {
        attempts.add(attempt);
        List<Long> values = new ArrayList<>();
        return new SinkWriter<>() {
            @Override
            public void write(Object key, Long value) throws Exception {
                mayFail("write");
                values.add(value);
            }

            @Override
            public String prepare() throws Exception {
                hidden.put(attempt.toString(), values);
                mayFail("flush");
                return attempt.toString();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public Committer committer(String job, long call) {
        calls.add(call);
        return new Committer() {
            @Override
            public void reserve() throws Exception {
                step("reserve");
            }

            @Override
            public String prepare(List<String> written) throws Exception {
                step("prepare");
                hidden.put(
                        "call " + call,
                        written.stream()
                                .flatMap(attempt -> hidden.get(attempt).stream())
                                .sorted()
                                .toList());
                return "call " + call;
            }

            @Override
            public void publish(String prepared) throws Exception {
                step("publish");
                published = hidden.get(prepared);
            }

            @Override
            public void clean(Optional<String> prepared) throws Exception {
                step(prepared.isPresent() ? "clean" : "abort");
                hidden.clear();
            }
        };
    }

    private void step(String step) throws Exception {
        steps.add(step);
        mayFail(step);
    }
}
