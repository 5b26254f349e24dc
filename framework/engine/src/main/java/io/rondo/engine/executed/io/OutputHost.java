package io.rondo.engine.executed.io;

import io.rondo.api.io.OutputFile;
import io.rondo.engine.planned.io.Partitions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What an engine gives the {@link TaskOutputs} of one attempt. */
public interface OutputHost {
    /** As {@link io.rondo.api.io.Attempt#job}. */
    String job();

    /** As {@link io.rondo.api.io.Attempt#number}. */
    int attempt();

    /** The value of {@code rondo.output-compression}. */
    String compression();

    /**
     * Creates a file that is private to the attempt. It may be closed more than once.
     *
     * @param path where it is published within the output, such as {@code country=NL/part-r-00003.csv}; a path, not a
     *     URI
     */
    OutputFile create(int output, String path) throws IOException;

    /** Whether the job adds to what the output holds, so that a file without records would only be in the way. */
    default boolean adds(int output) {
        return false;
    }

    /** The job's settings, which say how it may replace partitions. */
    default Map<String, String> settings() {
        return Map.of();
    }

    /** Those of a directory that the job writes. */
    default Partitions partitions(int output) {
        return paths -> List.of();
    }

    /** An existing directory for temporary files. */
    Path scratch() throws IOException;

    /** Called now and then while held records are written. Throws if the attempt is to stop. */
    default void progress() {}
}
