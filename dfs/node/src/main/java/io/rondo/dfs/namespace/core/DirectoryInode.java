package io.rondo.dfs.namespace.core;

import java.util.List;
import java.util.Objects;

/**
 * A directory.
 *
 * <p>Its children are a B+ tree, and a change copies only the path from the root, so each directory can carry the
 * totals of its subtree.
 *
 * @param below totals of all that is below it
 * @param changes how often a child was added or removed
 * @param longestPath null if an earlier version stored the directory
 */
record DirectoryInode(
        long number,
        String name,
        InodeAttributes attributes,
        long modified,
        long accessed,
        LocationHistory history,
        SortedTree<String, Inode> children,
        SubtreeTotals below,
        Quota quota,
        long changes,
        LongestPath longestPath)
        implements Inode {
    DirectoryInode {
        if (longestPath == null) {
            LongestPath[] all = {LongestPath.NONE};
            children.forEach(child -> all[0] = all[0].with(child));
            longestPath = all[0];
        }
    }

    private static final SubtreeTotals ITSELF = new SubtreeTotals(0, 1, 0, 0);

    static DirectoryInode empty(
            long number, String name, InodeAttributes attributes, long time, LocationHistory history) {
        return new DirectoryInode(
                number,
                name,
                attributes,
                time,
                time,
                history,
                SortedTree.empty(),
                SubtreeTotals.NOTHING,
                Quota.NONE,
                0,
                LongestPath.NONE);
    }

    Inode child(String needed) {
        return children.get(needed);
    }

    /** Returns a neighbour's attributes if they are equal, so that millions of inodes share few objects. */
    InodeAttributes shared(String child, InodeAttributes needed) {
        for (Inode neighbour : children.near(child)) {
            if (neighbour.attributes().equals(needed)) {
                return neighbour.attributes();
            }
        }
        return needed;
    }

    boolean isEmpty() {
        return children.size() == 0;
    }

    /** Adds a child, or replaces the one of the same name. */
    DirectoryInode with(Inode child) {
        Inode before = children.get(child.name());
        SubtreeTotals now = below.plus(child.totals());
        return before == null
                ? of(children.with(child), now, changes + 1, longestPath.with(child))
                : of(children.with(child), now.minus(before.totals()), changes, longestPath.with(child));
    }

    /** Adds a child. Throws if its name is taken. */
    DirectoryInode withNew(Inode child) {
        if (children.get(child.name()) != null) {
            throw new IllegalStateException("there is already an entry " + child.name());
        }
        return with(child);
    }

    DirectoryInode without(String gone) {
        Inode before = Objects.requireNonNull(children.get(gone), gone);
        LongestPath left = children.size() == 1 ? LongestPath.NONE : longestPath;
        return of(children.without(gone), below.minus(before.totals()), changes + 1, left);
    }

    private DirectoryInode of(
            SortedTree<String, Inode> newChildren,
            SubtreeTotals newBelow,
            long newChanges,
            LongestPath newLongestPath) {
        return new DirectoryInode(
                number,
                name,
                attributes,
                modified,
                accessed,
                history,
                newChildren,
                newBelow,
                quota,
                newChanges,
                newLongestPath);
    }

    /** Sets the modification time after a child was added or removed. The time never goes back. */
    DirectoryInode withModified(long time) {
        return withAttributes(attributes, Math.max(modified, time), accessed);
    }

    DirectoryInode withQuota(Quota newQuota) {
        return new DirectoryInode(
                number, name, attributes, modified, accessed, history, children, below, newQuota, changes, longestPath);
    }

    /** Replaces all children by these, which must be sorted by name. */
    DirectoryInode withChildren(List<Inode> sorted) {
        SubtreeTotals sum = SubtreeTotals.NOTHING;
        for (Inode child : sorted) {
            sum = sum.plus(child.totals());
        }
        return of(SortedTree.of(sorted), sum, 0, null);
    }

    @Override
    public SubtreeTotals totals() {
        return below.plus(ITSELF);
    }

    @Override
    public DirectoryInode movedTo(String newName, LocationHistory newHistory) {
        return new DirectoryInode(
                number,
                newName,
                attributes,
                modified,
                accessed,
                newHistory,
                children,
                below,
                quota,
                changes,
                longestPath);
    }

    @Override
    public DirectoryInode withAttributes(InodeAttributes newAttributes, long newModified, long newAccessed) {
        return new DirectoryInode(
                number,
                name,
                newAttributes,
                newModified,
                newAccessed,
                history,
                children,
                below,
                quota,
                changes,
                longestPath);
    }
}
