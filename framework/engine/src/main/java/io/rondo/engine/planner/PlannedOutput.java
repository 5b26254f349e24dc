package io.rondo.engine.planner;

/**
 * An output of a planned job.
 *
 * @param place the URI of a directory, or the name of a sink
 * @param isSink whether the job's own code commits the output
 */
public record PlannedOutput(String name, String place, boolean isSink, boolean overwrite) {
    static PlannedOutput directory(String name, String uri, boolean overwrite) {
        return new PlannedOutput(name, uri, false, overwrite);
    }

    static PlannedOutput sink(String name, String sink) {
        return new PlannedOutput(name, sink, true, false);
    }
}
