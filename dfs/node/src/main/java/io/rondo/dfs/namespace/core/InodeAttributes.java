package io.rondo.dfs.namespace.core;

/** Attributes that many inodes share. Directories have no replication and no chunk size, so these are 0. */
record InodeAttributes(String owner, String group, int mode, int replication, long chunkSize) {
    static final int FILE_MODE = 0644;
    static final int DIRECTORY_MODE = 0755;

    static InodeAttributes file(String owner, int replication, long chunkSize) {
        return new InodeAttributes(owner, owner, FILE_MODE, replication, chunkSize);
    }

    static InodeAttributes directory(String owner) {
        return new InodeAttributes(owner, owner, DIRECTORY_MODE, 0, 0);
    }

    InodeAttributes withOwner(String user) {
        return user.equals(owner) ? this : new InodeAttributes(user, group, mode, replication, chunkSize);
    }
}
