package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.model.SealedInodes;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.AttributesSet;
import io.rondo.dfs.namespace.core.NamespaceRecord.Concatenated;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Changes of owner, group, mode and times, and concatenation. Chunks stay as they are. */
final class AttributeRules {
    static final int MODES = 01777;
    private static final int MAX_NAME = 255;

    private final NamespaceState state;

    AttributeRules(NamespaceState state) {
        this.state = state;
    }

    CommandResult<NamespaceRecord, NamespaceEffect> set(NamespaceRequest.SetAttributes set, int level) {
        if (set.mode() > MODES || set.owner().length() > MAX_NAME || set.group().length() > MAX_NAME) {
            throw RondoException.user(ErrorCode.BAD_ATTRIBUTES, "No path can have these attributes: " + set + ".");
        }
        Inode inode = inode(set.path());
        return done(new AttributesSet(
                inode.number(),
                set.mode(),
                set.owner(),
                set.group(),
                set.modified(),
                set.accessed(),
                set.sparesContents() && level >= SealedInodes.LEVEL));
    }

    private static InodeAttributes changed(InodeAttributes before, AttributesSet set, int mode) {
        InodeAttributes attributes = new InodeAttributes(
                set.owner().isEmpty() ? before.owner() : set.owner(),
                set.group().isEmpty() ? before.group() : set.group(),
                mode < 0 ? before.mode() : mode,
                before.replication(),
                before.chunkSize());
        return attributes.equals(before) ? before : attributes;
    }

    /** A new mode reaches only entries that have the old one and its owner, since it may come from a change such as {@code g+w}. */
    private static SealedDirectory withChangedContents(AttributesSet set, SealedDirectory sealed) {
        SealedDirectory.Contents before = sealed.ofEntries();
        if (set.sparesContents()) {
            return sealed.withContents(before);
        } else if (sealed.contents() == null) {
            return sealed; // they follow the directory
        }
        boolean alike = before.attributes().mode() == sealed.attributes().mode()
                && before.attributes().owner().equals(sealed.attributes().owner());
        return sealed.withContents(new SealedDirectory.Contents(
                changed(before.attributes(), set, alike ? set.mode() : -1), before.modified(), before.accessed()));
    }

    static Inode changed(AttributesSet set, Inode before) {
        Inode inode = before instanceof SealedDirectory sealed ? withChangedContents(set, sealed) : before;
        return inode.withAttributes(
                changed(inode.attributes(), set, set.mode()),
                set.modified() < 0 ? inode.modified() : set.modified(),
                set.accessed() < 0 ? inode.accessed() : set.accessed());
    }

    CommandResult<NamespaceRecord, NamespaceEffect> concat(NamespaceRequest.Concat concat, long now) {
        Optional<NamespaceReply> before = state.retryCache.replyToChange(concat.request());
        if (before.isPresent()) {
            return CommandResult.reply(before.get());
        }
        FileInode target = closedFile(concat.target());
        if (concat.sources().isEmpty()) {
            throw RondoException.user(
                    ErrorCode.BAD_PATH, "No file is named to be appended to " + concat.target() + ".");
        }
        Set<Long> seen = new HashSet<>(Set.of(target.number()));
        List<Long> sources = new ArrayList<>();
        long chunks = target.chunkCount();
        for (String path : concat.sources()) {
            FileInode source = closedFile(path);
            if (!seen.add(source.number())) {
                throw RondoException.user(ErrorCode.BAD_PATH, path + " is named twice, and can be appended only once.");
            }
            requireNotCaptured(source, path);
            sources.add(source.number());
            chunks += source.chunkCount();
        }
        WriterRules.requireChunkLimit(concat.target(), chunks);
        requireQuota(target, sources);
        return done(new Concatenated(concat.request(), target.number(), sources, now));
    }

    /** The chunks get the target's replication. A directory that contains a source loses that file. */
    private void requireQuota(FileInode target, List<Long> sources) {
        List<DirectoryInode> above = state.tree.ancestors(target.number());
        Map<Long, SubtreeTotals> more = new HashMap<>();
        for (long number : sources) {
            FileInode source = state.tree.file(number);
            SubtreeTotals added =
                    SubtreeTotals.ofChunks(source.chunks(), target.attributes().replication());
            above.forEach(directory -> more.merge(directory.number(), added, SubtreeTotals::plus));
            state.tree
                    .ancestors(number)
                    .forEach(directory ->
                            more.computeIfPresent(directory.number(), (same, total) -> total.minus(source.totals())));
        }
        above.forEach(directory -> Quotas.require(state.tree, List.of(directory), more.get(directory.number())));
    }

    private Inode inode(String path) {
        return state.tree.inode(StorePath.of(path)).orElseThrow(() -> StorePath.missing(path));
    }

    /** Only its writer may change the chunks of an open file. */
    private FileInode closedFile(String path) {
        if (!(inode(path) instanceof FileInode file)) {
            throw RondoException.user(ErrorCode.IS_A_DIRECTORY, path + " is a directory.");
        } else if (file.writing()) {
            throw RondoException.user(
                    "being-written",
                    path
                            + " is being written and cannot be concatenated. Close it first. If its writer has died, call recoverLease, or append /dev/null to it with bin/fs -appendToFile.");
        } else {
            return file;
        }
    }

    /** Refuses a file in a snapshot: its chunks would belong to another file and be deleted with that. */
    private void requireNotCaptured(FileInode source, String path) {
        if (!state.tree
                .snapshots()
                .containing(state.tree.ancestors(source.number()), source)
                .isEmpty()) {
            throw RondoException.user(
                    "in-snapshot",
                    path + " is in a snapshot, so it cannot be appended to another file. Append a copy.");
        }
    }

    private static CommandResult<NamespaceRecord, NamespaceEffect> done(NamespaceRecord record) {
        return CommandResult.of(List.of(record), List.of(), new NamespaceReply.Done(true));
    }
}
