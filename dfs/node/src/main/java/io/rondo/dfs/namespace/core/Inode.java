package io.rondo.dfs.namespace.core;

import io.rondo.dfs.model.PathStatus;

/**
 * An entry of the tree: a file, a directory, or a sealed directory. Inodes are immutable: a change makes another one
 * with the same number. A reference to an inode therefore preserves its whole subtree as it was, without a copy.
 */
sealed interface Inode extends Keyed<String> permits FileInode, DirectoryInode, SealedDirectory {
    long number();

    String name();

    @Override
    default String key() {
        return name();
    }

    InodeAttributes attributes();

    /** Milliseconds since 1970, as are all times here. */
    long modified();

    long accessed();

    LocationHistory history();

    /** Totals of the whole subtree, this inode included. */
    SubtreeTotals totals();

    /** The same inode at another place. */
    Inode movedTo(String newName, LocationHistory newHistory);

    Inode withAttributes(InodeAttributes newAttributes, long newModified, long newAccessed);

    default Quota quota() {
        return Quota.NONE;
    }

    default boolean directory() {
        return !(this instanceof FileInode);
    }

    /** How often a writer has opened the file; 1 for a directory. */
    default int generation() {
        return 1;
    }

    default PathStatus status(String path) {
        return new PathStatus(
                path,
                number(),
                generation(),
                directory(),
                this instanceof FileInode file ? file.length() : 0,
                attributes().replication(),
                attributes().chunkSize(),
                modified(),
                accessed(),
                attributes().owner(),
                attributes().group(),
                attributes().mode());
    }
}
