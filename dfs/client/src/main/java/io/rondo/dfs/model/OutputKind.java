package io.rondo.dfs.model;

import io.rondo.base.wire.Since;

/** What a job publishes at an output's path. */
public enum OutputKind {
    DIRECTORY,

    /** The only file of the output's manifest, under the path's name. */
    @Since(5)
    FILE;

    /** For a component that data of earlier versions lacks. */
    public static OutputKind orDirectory(OutputKind stored) {
        return stored == null ? DIRECTORY : stored;
    }
}
