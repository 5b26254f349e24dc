package io.rondo.dfs.namespace.core;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.StorePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What changes in an existing directory when a job's files are added to it. The kept files are not touched, so they keep
 * their inodes, chunks and places in snapshots, and their number costs nothing.
 *
 * @param entries one for each directory that both the tree and the job's output have, each before those below it
 */
record Addition(List<Entries> entries) {
    private static final String SUCCESS = "_SUCCESS";

    /**
     * The changes among the children of one directory.
     *
     * @param removed files that are replaced
     * @param added files, and directories that are new with all that is in them
     */
    record Entries(StorePath path, DirectoryInode directory, List<Inode> removed, List<Inode> added) {
        /** By how much the totals grow. */
        SubtreeTotals growth() {
            SubtreeTotals growth = SubtreeTotals.NOTHING;
            for (Inode inode : added) {
                growth = growth.plus(inode.totals());
            }
            for (Inode inode : removed) {
                growth = growth.minus(inode.totals());
            }
            return growth;
        }

        StorePath pathOf(Inode child) {
            List<String> names = new ArrayList<>(path.names());
            names.add(child.name());
            return new StorePath(names);
        }
    }

    /**
     * Throws {@link NeedsUnsealing} if a directory that changes is sealed, and USER {@code output-unusable} if a name
     * is taken.
     *
     * @param written the job's output, which is not in the tree
     */
    static Addition of(StorePath path, Inode present, DirectoryInode written, Kept kept) {
        List<Entries> entries = new ArrayList<>();
        collect(path, present, written, kept, entries);
        return new Addition(entries);
    }

    private static void collect(StorePath path, Inode present, DirectoryInode written, Kept kept, List<Entries> all) {
        if (present instanceof SealedDirectory sealed) {
            throw new NeedsUnsealing(sealed);
        }
        if (!(present instanceof DirectoryInode directory)) {
            throw taken(path);
        }
        Entries here = new Entries(path, directory, new ArrayList<>(), new ArrayList<>());
        all.add(here);
        List<Inode> children = new ArrayList<>();
        written.children().forEach(children::add);
        boolean replaces = kept == Kept.OTHER_PARTITIONS
                && children.stream().anyMatch(child -> !child.directory() && !isSuccess(child));
        if (replaces) {
            directory.children().forEach(child -> {
                if (!child.directory()) {
                    here.removed().add(child);
                }
            });
        }
        for (Inode child : children) {
            Inode there = directory.child(child.name());
            if (there == null || replaces && !there.directory()) {
                here.added().add(child);
            } else if (child instanceof DirectoryInode below) {
                collect(here.pathOf(child), there, below, kept, all);
            } else if (isSuccess(child) && !there.directory()) {
                here.removed().add(there);
                here.added().add(child);
            } else {
                throw taken(here.pathOf(child));
            }
        }
    }

    /** The new files that would be more open than a file which they replace, each with the attributes of the most closed one. */
    Map<StorePath, InodeAttributes> keptAttributes() {
        Map<StorePath, InodeAttributes> kept = new LinkedHashMap<>();
        for (Entries partition : entries) {
            partition.removed().stream()
                    .filter(file -> !isSuccess(file))
                    .map(Inode::attributes)
                    .min(Comparator.comparingInt((InodeAttributes old) -> old.mode() & 07)
                            .thenComparingInt(old -> old.mode() & 070))
                    .filter(old -> (old.mode() & 044) != 044)
                    .ifPresent(old -> partition.added().stream()
                            .filter(file -> !file.directory() && !isSuccess(file))
                            .forEach(file -> kept.put(partition.pathOf(file), old)));
        }
        return kept;
    }

    static boolean isSuccess(Inode inode) {
        return inode.name().equals(SUCCESS);
    }

    private static RondoException taken(StorePath path) {
        return RondoException.user(
                "output-unusable",
                "The output rondo:" + path + " cannot be written, since something else has that name. Move that away.");
    }
}
