package io.rondo.testing.linear;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Records the operations and replies of concurrent clients. Thread-safe. */
public final class History<O, R> {
    private final ConcurrentLinkedQueue<RecordedOperation<O, R>> operations = new ConcurrentLinkedQueue<>();
    private final LongSupplier nanos;

    public History(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Runs an operation and records it. {@code run} returns empty if the reply, and thus the effect, is unknown. */
    public Optional<R> record(int client, O operation, Supplier<Optional<R>> run) {
        long called = nanos.getAsLong();
        Optional<R> answer = run.get();
        operations.add(new RecordedOperation<>(client, operation, answer, called, nanos.getAsLong()));
        return answer;
    }

    /** All operations, by the time of their call. */
    public List<RecordedOperation<O, R>> operations() {
        List<RecordedOperation<O, R>> sorted = new ArrayList<>(operations);
        sorted.sort(Comparator.comparingLong(RecordedOperation::called));
        return sorted;
    }

    /** All operations, grouped by key. Operations with different keys must be independent. */
    public <K> Map<K, List<RecordedOperation<O, R>>> by(Function<O, K> key) {
        Map<K, List<RecordedOperation<O, R>>> parts = new LinkedHashMap<>();
        for (RecordedOperation<O, R> operation : operations()) {
            parts.computeIfAbsent(key.apply(operation.operation()), first -> new ArrayList<>())
                    .add(operation);
        }
        return parts;
    }
}
