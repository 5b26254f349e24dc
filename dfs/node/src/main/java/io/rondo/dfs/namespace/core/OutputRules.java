package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.OutputKind;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceRequest.Target;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which directories can be a job's outputs. Outputs are checked when they are reserved and again before each
 * step up to the job's decision, since others may change the tree in between. After the decision they can always be
 * published.
 */
final class OutputRules {
    private final NamespaceTree tree;
    private final Collection<Transaction> transactions;

    OutputRules(NamespaceTree tree, Collection<Transaction> transactions) {
        this.tree = tree;
        this.transactions = transactions;
    }

    /** The path of an output; throws if it is not valid. */
    StorePath place(Target output) {
        try {
            return StorePath.of(output.path());
        } catch (RondoException e) {
            throw unusable(output, e);
        }
    }

    /** Throws unless all outputs of a job could be published now. */
    void require(List<Target> outputs, String owner) {
        requireSeparate(outputs);
        for (Target output : outputs) {
            StorePath path = place(output);
            if (EngineDirectoryRules.isTemporaryOutput(path)) {
                requireOwn(path.parent(), owner);
            } else if (path.overlaps(NamespaceTree.ENGINE)) {
                throw RondoException.user(
                        "output-unusable",
                        "The output rondo:" + path + " would replace "
                                + (path.isRoot() ? "the whole store" : "the engine's own files")
                                + ". Choose another directory, such as rondo:/out.");
            }
            try {
                requireFree(output, path);
            } catch (RondoException e) {
                throw e.kind() == ErrorKind.USER && !e.code().startsWith("output-") ? unusable(output, e) : e;
            }
        }
    }

    /**
     * Only its directory keeps a temporary output private. A job may outlast that, and publishing would make one that
     * all can read.
     */
    private void requireOwn(StorePath directory, String owner) {
        if (tree.inode(directory)
                .filter(found -> found.attributes().owner().equals(owner))
                .isEmpty()) {
            throw RondoException.user(
                    "output-unusable",
                    "The user " + owner + " has no temporary directory rondo:" + directory
                            + ". Its workflow or client may have ended.");
        }
    }

    private static RondoException unusable(Target output, RondoException cause) {
        return new RondoException(
                ErrorKind.USER,
                "output-unusable",
                "The output rondo:" + output.path() + " cannot be written: " + cause.getMessage(),
                cause);
    }

    /** Throws if two outputs of a job are the same or nested. */
    private void requireSeparate(List<Target> outputs) {
        List<StorePath> sorted = outputs.stream()
                .map(this::place)
                .sorted(Comparator.comparing(path -> path + "/")) // what is below a path follows it at once
                .toList();
        for (int i = 1; i < sorted.size(); i++) {
            if (sorted.get(i - 1).contains(sorted.get(i))) {
                throw RondoException.user(
                        "output-nested",
                        "The job has the outputs rondo:" + sorted.get(i - 1) + " and rondo:" + sorted.get(i)
                                + ", which are the same or nested. Give each output its own directory.");
            }
        }
    }

    private void requireFree(Target output, StorePath path) {
        boolean file = output.kind() == OutputKind.FILE;
        if (file && output.kept().any()) {
            throw RondoException.user(
                    "output-unusable", "The output rondo:" + path + " is one file, to which nothing can be added.");
        }
        Optional<Inode> present = tree.inode(path);
        if (present.isEmpty()) {
            return;
        }
        if (output.kept().any() && present.get().directory()) {
            if (present.get() instanceof SealedDirectory sealed) {
                throw new NeedsUnsealing(
                        sealed); // at the reservation, so that one that is too large fails no finished job
            }
            return;
        }
        boolean sameKind = present.get().directory() != file;
        if (!output.overwrite() || !sameKind) {
            throw RondoException.user(
                    "output-exists",
                    "The output rondo:" + path + " exists already and nothing in it was touched. "
                            + (sameKind
                                    ? "Choose another, remove it, or give --overwrite."
                                    : "It is a " + (file ? "directory" : "file") + ": choose another, or remove it."));
        }
        SnapshotRules.requireNoneBelow(tree, present.get(), path.toString());
        requireNothingClosed(present.get(), present.get().attributes(), path.toString(), path);
    }

    /** A new output is sealed, so only its top can keep a mode, and whoever may enter that may read all of it. */
    private static void requireNothingClosed(Inode inode, InodeAttributes top, String path, StorePath output) {
        if (inode instanceof SealedDirectory sealed && sealed.directories() > 0) {
            requireOpen(sealed.ofEntries().attributes(), true, top, "the directories in rondo:" + path, output);
        } else if (inode instanceof DirectoryInode directory) {
            directory.children().forEach(child -> {
                String below = path + "/" + child.name();
                requireOpen(child.attributes(), child.directory(), top, "rondo:" + below, output);
                requireNothingClosed(child, top, below, output);
            });
        }
    }

    private static void requireOpen(
            InodeAttributes entry, boolean directory, InodeAttributes top, String name, StorePath output) {
        int needed = directory ? 05 : 04;
        boolean forOthers = (entry.mode() & needed) == needed;
        boolean forGroup = ((entry.mode() >> 3) & needed) == needed;
        boolean othersEnter = (top.mode() & 01) != 0;
        boolean groupEnters = (top.mode() & 010) != 0;
        if ((othersEnter && !(forOthers && forGroup))
                || (groupEnters && !(forGroup && (forOthers || entry.group().equals(top.group()))))) {
            throw RondoException.user(
                    "output-unusable",
                    "The output rondo:" + output + " cannot be overwritten, since more users could then read " + name
                            + ". Give --overwrite-partitions, which keeps the modes, or close the whole output as far.");
        }
    }

    /** Throws if an output overlaps with that of another job that has yet to publish. */
    void requireNotReserved(List<Target> outputs) {
        for (Target output : outputs) {
            StorePath path = place(output);
            for (Transaction other : transactions) {
                if (!other.published()
                        && !other.finished()
                        && other.places().stream().anyMatch(path::overlaps)) {
                    throw RondoException.user(
                            "output-reserved",
                            "The output rondo:" + path + " is being written by the job " + other.id() + ".");
                }
            }
        }
    }
}
