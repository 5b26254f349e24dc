package io.rondo.dfs.model;

/** The attributes of a path. Times are in milliseconds since 1970; the mode is the lowest nine bits of a POSIX mode. */
public record PathStatus(
        String path,
        long inode,
        long generation,
        boolean directory,
        long length,
        int replication,
        long chunkSize,
        long modified,
        long accessed,
        String owner,
        String group,
        int mode) {
    /** The status of a directory within this sealed one, which has no attributes of its own. */
    public PathStatus subdirectory(String inside) {
        return new PathStatus(
                path + "/" + inside,
                inode,
                generation,
                true,
                0,
                replication,
                chunkSize,
                modified,
                accessed,
                owner,
                group,
                mode);
    }
}
