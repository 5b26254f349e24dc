package io.rondo.engine.planned.job;

import io.rondo.api.SaveMode;

/**
 * An output of a planned job.
 *
 * @param place the URI of a directory or a single file, or the name of a sink
 * @param isSink whether the job's own code commits the output
 * @param mode of a directory
 */
public record PlannedOutput(String name, String place, boolean isSink, SaveMode mode, boolean singleFile) {
    static PlannedOutput directory(String name, String uri, SaveMode mode) {
        return new PlannedOutput(name, uri, false, mode, false);
    }

    static PlannedOutput file(String name, String uri, SaveMode mode) {
        return new PlannedOutput(name, uri, false, mode, true);
    }

    static PlannedOutput sink(String name, String sink) {
        return new PlannedOutput(name, sink, true, SaveMode.ERROR_IF_EXISTS, false);
    }

    /** Whether the directory is replaced as a whole. */
    public boolean overwrite() {
        return mode == SaveMode.OVERWRITE;
    }

    boolean mayExist() {
        return mode != SaveMode.ERROR_IF_EXISTS;
    }

    /** Whether the job's files will lie beside earlier ones. */
    boolean adds() {
        return mayExist() && !overwrite();
    }
}
