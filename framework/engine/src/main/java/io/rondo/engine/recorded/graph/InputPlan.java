package io.rondo.engine.recorded.graph;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.Origin;
import io.rondo.api.io.Source;
import io.rondo.engine.data.batch.FreshRows;
import io.rondo.engine.recorded.reject.TappedInput;
import io.rondo.plan.format.Configurable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a step reads.
 *
 * @param origin an {@link Input} or a {@link Source}
 * @param tapped where its bad rows go; empty unless a step of the plan reads files, or a source that sets rows aside
 */
public record InputPlan<K, V>(Origin<K, V> origin, Optional<TappedInput> tapped) {
    public InputPlan(Origin<K, V> origin) {
        this(origin, Optional.empty());
    }

    /** Files as a job with these settings reads them. */
    public static <K, V> Input<K, V> configured(Input<K, V> input, Map<String, String> settings) {
        return input.format() instanceof Configurable<K, V> format
                ? new Input<>(
                        input.paths(),
                        configured(format, settings),
                        input.keyType(),
                        input.valueType(),
                        input.compression(),
                        input.position())
                : input;
    }

    private static <K, V> InputFormat<K, V> configured(Configurable<K, V> format, Map<String, String> settings) {
        try {
            return format.configured(settings);
        } catch (IllegalArgumentException e) {
            throw new IllegalPlan(e.getMessage(), e);
        }
    }

    /** Empty if it reads a source. */
    public Optional<Input<K, V>> files() {
        return origin instanceof Input<K, V> files ? Optional.of(files) : Optional.empty();
    }

    /** Empty if it reads files. */
    public Optional<Source<K, V, ?>> source() {
        return origin instanceof Source<K, V, ?> source ? Optional.of(source) : Optional.empty();
    }

    /** Whether its format or source is marked as {@link FreshRows}. */
    public boolean makesFreshRows() {
        return (origin instanceof Input<K, V> files ? files.format() : origin) instanceof FreshRows;
    }

    public boolean mayHaveNullRows() {
        return !((origin instanceof Input<K, V> files ? files.format() : origin) instanceof FreshRows rows)
                || rows.allowsNullRows();
    }

    /** The paths of its files; none if it reads a source. */
    public List<String> paths() {
        return files().map(Input::paths).orElse(List.of());
    }

    /** The same input with views of bytes as records, if its format has them. */
    @SuppressWarnings("unchecked")
    public Optional<InputPlan<?, ?>> asViews() {
        return files().flatMap(files -> files.format().asViews())
                .map(views -> new InputPlan<>(
                        new Input<>(paths(), (InputFormat<Object, Object>) views, Object.class, Object.class)));
    }
}
