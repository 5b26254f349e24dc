package io.rondo.client;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.engine.recorded.RecordTypes;
import io.rondo.engine.recorded.TypedFiles;
import io.rondo.formats.avro.StoredRecords;
import java.util.List;

/** Stored records, as the client holds them or as a task gets them. */
final class StoredFiles<K, V> implements Stored<K, V>, TypedFiles {
    /** What travels to tasks. */
    record Description(String uri, RecordTypes types, JobResult job) {}

    private final Description description;
    private final TemporaryOutputs owner;

    /** @param owner null in the copy that a lambda gets */
    StoredFiles(Description description, TemporaryOutputs owner) {
        this.description = description;
        this.owner = owner;
    }

    /** @throws IllegalPlan if the records are gone */
    Description description() {
        if (owner != null && !owner.has(name())) {
            throw new IllegalPlan("The records that " + job().job()
                    + " has stored are gone: they were discarded, or their workflow or client has ended.");
        }
        return description;
    }

    @Override
    public JobResult job() {
        return description.job();
    }

    @Override
    public void discard() {
        if (owner == null) {
            throw new IllegalStateException(
                    "Stored records are discarded by their workflow, not within a job's lambda.");
        }
        owner.remove(name());
    }

    @Override
    @SuppressWarnings("unchecked")
    public Class<K> keyType() {
        return (Class<K>) types().keys().type();
    }

    @Override
    @SuppressWarnings("unchecked")
    public Class<V> valueType() {
        return (Class<V>) types().values().type();
    }

    @Override
    public String name() {
        return description.uri();
    }

    @Override
    public RecordTypes types() {
        return description.types();
    }

    @Override
    public Input<K, V> files() {
        return new Input<>(
                List.of(name()), StoredRecords.input(types().keys(), types().values()), keyType(), valueType());
    }
}
