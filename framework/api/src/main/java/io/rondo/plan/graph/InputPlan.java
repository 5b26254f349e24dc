package io.rondo.plan.graph;

import io.rondo.api.io.InputFormat;
import io.rondo.plan.format.RangeSource;
import java.util.List;
import java.util.Optional;

/**
 * What a step reads.
 *
 * @param paths the input's files; empty if its records are generated
 * @param generated the generated records; empty if records are read from files
 */
public record InputPlan<K, V>(List<String> paths, InputFormat<K, V> format, Optional<RangeSource> generated) {
    public InputPlan {
        paths = List.copyOf(paths);
    }
}
