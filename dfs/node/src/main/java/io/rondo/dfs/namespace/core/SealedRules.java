package io.rondo.dfs.namespace.core;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.namespace.core.NamespaceCommand.ManifestRead;
import io.rondo.dfs.namespace.core.NamespaceRecord.OutputListed;
import io.rondo.dfs.namespace.core.NamespaceRecord.SealedPart;
import io.rondo.dfs.namespace.core.NamespaceRecord.Unsealed;
import io.rondo.dfs.protocol.NamespaceReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Opens sealed directories. The first change inside one gives each of its files an inode. The namespace leader has the
 * manifest read, and the client repeats its request meanwhile. The manifest's content is journaled, since a journal
 * that only referred to it could not be replayed without the store. The parts have no effect until the record after
 * them, so after a crash in between the directory is still sealed.
 */
final class SealedRules {
    /** Opening more files would take too long. */
    private static final int MAX_FILES = 1_000_000;

    /** Limit for the manifest, which is read into memory as a whole. A file takes about a hundred bytes in it. */
    private static final long MAX_BYTES = 128L << 20;

    /**
     * What a file takes while a directory is being opened, and what any inode takes, in bytes. A subdirectory counts as
     * two files.
     */
    private static final long MEMORY_TO_OPEN = 400;

    private static final long MEMORY_OF_INODE = 250;

    private static final long READ_RETRY_MILLIS = 5_000;

    private final NamespaceState state;
    private final long heapBytes;
    /** When each directory's manifest was requested, or a part of it came. Not recovered. */
    private final Map<Long, Long> requested = new HashMap<>();

    /** @param heapBytes the most memory that the leader can use */
    SealedRules(NamespaceState state, long heapBytes) {
        this.heapBytes = heapBytes;
        this.state = state;
    }

    CommandResult<NamespaceRecord, NamespaceEffect> open(SealedDirectory directory, long now) {
        // An output that is being added to a directory is not in the tree.
        String path = state.tree.has(directory.number())
                ? state.tree.path(directory.number())
                : "The new part of " + directory.name();
        long bytes = directory.manifest().stream().mapToLong(ChunkRef::length).sum();
        long names = (long) directory.files() + directory.directories();
        if (names > MAX_FILES || bytes > MAX_BYTES) {
            throw RondoException.user(
                    "sealed-directory",
                    path + " is a job's output of " + names + " files and directories, and their list has "
                            + bytes + " bytes: too many to change single files in it."
                            + " Copy what you need, or remove or rename the directory.");
        }
        long needed = MEMORY_TO_OPEN * (directory.files() + 2L * directory.directories())
                + MEMORY_OF_INODE * state.tree.size();
        if (needed > heapBytes / 4 * 3) { // otherwise the leader would run out of memory, and so would the next one
            throw RondoException.user(
                    "sealed-directory",
                    path + " is a job's output of " + names
                            + " files and directories. To change single files in it,"
                            + " the namespace leader would need a heap of "
                            + (needed / 3 * 4 >> 20) + " MiB, and has " + (heapBytes >> 20)
                            + " MiB. Start all storage nodes with a larger RONDO_HEAP_MB, or copy what you need.");
        }
        Long before = requested.get(directory.number());
        requested.values().removeIf(since -> now - since >= READ_RETRY_MILLIS || now < since);
        boolean reading = before != null && now - before < READ_RETRY_MILLIS && now >= before;
        if (!reading) {
            requested.put(directory.number(), now);
        }
        return CommandResult.of(
                List.of(),
                reading
                        ? List.of()
                        : List.of(new NamespaceEffect.ReadManifest(directory.number(), directory.manifest())),
                RondoException.retryable(
                        "being-unsealed", "The list of the files in " + path + " is being read; ask again."));
    }

    /** Replies {@link NamespaceReply.Done} with false if this part is not the next one that is needed. */
    CommandResult<NamespaceRecord, NamespaceEffect> unseal(ManifestRead read, int level, long now) {
        Optional<Transaction> adding = state.adding(read.directory());
        boolean isNeeded = adding.isPresent()
                ? adding.get()
                        .adding(read.directory())
                        .filter(vote -> !vote.listed() && vote.manifest().equals(read.manifest()))
                        .isPresent()
                : state.tree.has(read.directory())
                        && state.tree.byNumber(read.directory()) instanceof SealedDirectory sealed
                        && sealed.manifest().equals(read.manifest());
        boolean isNext = isNeeded && (read.index() == 0 || read.index() == state.unsealing.count(read.directory()));
        if (!isNext) {
            return CommandResult.reply(new NamespaceReply.Done(false));
        }
        List<NamespaceRecord> records =
                new ArrayList<>(List.of(new SealedPart(read.directory(), read.index(), read.bytes())));
        requested.put(read.directory(), now);
        if (read.index() == read.parts() - 1) {
            requested.remove(read.directory());
            records.add(
                    adding.isPresent()
                            ? new OutputListed(adding.get().id(), read.directory())
                            : new Unsealed(
                                    read.directory(),
                                    state.tree.nextNumber(),
                                    ((SealedDirectory) state.tree.byNumber(read.directory())).numbersEntries(level)));
        }
        return CommandResult.of(records, List.of(), new NamespaceReply.Done(true));
    }
}
