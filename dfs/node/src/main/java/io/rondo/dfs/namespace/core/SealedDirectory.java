package io.rondo.dfs.namespace.core;

import io.rondo.dfs.model.ChunkRef;
import java.util.List;

/**
 * A job's output: one inode for any number of files. These are listed in a manifest, which is stored in the chunks
 * {@code manifest}.
 *
 * @param directories those that the paths of its files go through
 * @param quota that of the directory which it has replaced; null if an earlier version stored it
 */
record SealedDirectory(
        long number,
        String name,
        InodeAttributes attributes,
        long modified,
        long accessed,
        LocationHistory history,
        String transaction,
        List<ChunkRef> manifest,
        int files,
        long bytes,
        int directories,
        Quota quota)
        implements Inode {
    SealedDirectory {
        manifest = List.copyOf(manifest);
        quota = quota == null || quota.equals(Quota.NONE) ? Quota.NONE : quota; // one object for all
    }

    @Override
    public SubtreeTotals totals() {
        return new SubtreeTotals(files, 1L + directories, bytes, bytes * attributes.replication());
    }

    @Override
    public SealedDirectory movedTo(String newName, LocationHistory newHistory) {
        return new SealedDirectory(
                number,
                newName,
                attributes,
                modified,
                accessed,
                newHistory,
                transaction,
                manifest,
                files,
                bytes,
                directories,
                quota);
    }

    @Override
    public SealedDirectory withAttributes(InodeAttributes newAttributes, long newModified, long newAccessed) {
        return new SealedDirectory(
                number,
                name,
                newAttributes,
                newModified,
                newAccessed,
                history,
                transaction,
                manifest,
                files,
                bytes,
                directories,
                quota);
    }
}
