package io.rondo.engine.planned.io;

import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import java.util.stream.Stream;

/** A source or sink that reaches a path by itself. The path is refused where it would be refused for files. */
public interface PathConnector {
    /** As the program has named it; empty if there is none. */
    String path();

    /** Whether two attempts of a task may run at once. */
    default boolean allowsSpeculation() {
        return true;
    }

    /** Those among the sources and sinks of a plan. */
    static Stream<PathConnector> allOf(JobPlan plan) {
        return Stream.<Object>concat(
                        plan.inputs().stream().map(InputPlan::origin),
                        plan.outputs().stream().map(OutputPlan::destination))
                .filter(PathConnector.class::isInstance)
                .map(PathConnector.class::cast);
    }
}
