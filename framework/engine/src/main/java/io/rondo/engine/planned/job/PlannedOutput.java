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
    public static PlannedOutput directory(String name, String uri, SaveMode mode) {
        return new PlannedOutput(name, uri, false, mode, false);
    }

    public static PlannedOutput file(String name, String uri, SaveMode mode) {
        return new PlannedOutput(name, uri, false, mode, true);
    }

    public static PlannedOutput sink(String name, String sink) {
        return new PlannedOutput(name, sink, true, SaveMode.ERROR_IF_EXISTS, false);
    }

    /** Whether the directory is replaced as a whole. */
    public boolean overwrite() {
        return mode == SaveMode.OVERWRITE;
    }

    /** Whether the job goes on if it finds an earlier output there. */
    public boolean mayExist() {
        return mode != SaveMode.ERROR_IF_EXISTS;
    }

    /** Whether the job's files will lie beside earlier ones. */
    public boolean adds() {
        return mayExist() && !overwrite();
    }
}
