package io.rondo.dfs.namespace.core;

import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.SealedInodes;
import io.rondo.dfs.protocol.NamespaceReply;
import java.util.List;

/**
 * A job's output: one inode for any number of files. These are listed in a manifest, which is stored in the chunks
 * {@code manifest}.
 *
 * @param directories those that the paths of its files go through
 * @param quota that of the directory which it has replaced; null if an earlier version stored it
 * @param contents null while the entries have the attributes and times of the directory itself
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
        Quota quota,
        Contents contents)
        implements Inode {
    /** What all entries have in common. The mode is that of the directories among them. */
    record Contents(InodeAttributes attributes, long modified, long accessed) {}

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
                quota,
                contents);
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
                quota,
                contents);
    }

    Contents ofEntries() {
        return contents == null ? new Contents(attributes, modified, accessed) : contents;
    }

    SealedDirectory withContents(Contents newContents) {
        return new SealedDirectory(
                number,
                name,
                attributes,
                modified,
                accessed,
                history,
                transaction,
                manifest,
                files,
                bytes,
                directories,
                quota,
                newContents);
    }

    /** Whether its entries have the numbers of {@link SealedInodes} in a cluster of this feature level. */
    boolean numbersEntries(int level) {
        return level >= SealedInodes.LEVEL && SealedInodes.fit(number, (long) files + directories);
    }

    NamespaceReply.Sealed reply(String path, String inside, int level) {
        Contents entries = ofEntries();
        InodeAttributes common = entries.attributes();
        PathStatus first = new PathStatus(
                "",
                numbersEntries(level) ? SealedInodes.firstIn(number) : number,
                generation(),
                true,
                0,
                common.replication(),
                common.chunkSize(),
                entries.modified(),
                entries.accessed(),
                common.owner(),
                common.group(),
                common.mode());
        return new NamespaceReply.Sealed(status(path), manifest, inside, first);
    }
}
