package io.rondo.plan.graph;

import io.rondo.api.Function1;
import io.rondo.api.io.OutputFormat;
import java.util.Optional;

/**
 * An output of a job.
 *
 * @param main whether a step writes to it; mappers and reducers write to the others by name
 * @param directory names the directory of each value within the output
 */
public record OutputPlan<K, V>(
        String name,
        boolean main,
        String path,
        OutputFormat<K, V> format,
        Optional<Function1<Object, String>> directory) {
    /** The exception for user code that asks for an output that the plan does not name. */
    public static IllegalArgumentException unknown(String name) {
        return new IllegalArgumentException(
                "the plan has no output named " + name + ": add plan.output(\"" + name + "\", …) to define");
    }
}
