package io.rondo.dfs.hadoop;

import io.rondo.dfs.model.PathStatus;
import org.apache.hadoop.fs.EtagSource;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;

/**
 * The status of a path with its inode. The etag consists of inode, generation and length: within a generation a file
 * only grows, so equal etags of a path mean equal content. A rename does not change it.
 */
final class RondoFileStatus extends FileStatus implements EtagSource {
    private static final long serialVersionUID = 1L;

    private final long inode;
    private final String etag;

    RondoFileStatus(PathStatus status, Path path) {
        super(
                status.length(),
                status.directory(),
                status.directory() ? 0 : status.replication(),
                status.directory() ? 0 : status.chunkSize(),
                status.modified(),
                status.accessed(),
                new FsPermission((short) status.mode()),
                status.owner(),
                status.group(),
                path);
        this.inode = status.inode();
        this.etag = etag(inode, status);
    }

    static String etag(long inode, PathStatus status) {
        return inode + "." + status.generation() + "." + status.length();
    }

    long inode() {
        return inode;
    }

    @Override
    public String getEtag() {
        return etag;
    }

    /** Statuses are equal if their paths are, as in all of Hadoop. */
    @Override
    public boolean equals(Object other) {
        return super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }
}
