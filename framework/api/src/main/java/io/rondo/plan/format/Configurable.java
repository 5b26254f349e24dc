package io.rondo.plan.format;

import io.rondo.api.io.InputFormat;
import java.util.Map;

/** A format that takes from a job's settings what its program leaves open. */
public interface Configurable<K, V> extends InputFormat<K, V> {
    /**
     * The format for a job with these settings.
     *
     * @throws IllegalArgumentException or IllegalPlan if a setting cannot be used
     */
    InputFormat<K, V> configured(Map<String, String> settings);
}
