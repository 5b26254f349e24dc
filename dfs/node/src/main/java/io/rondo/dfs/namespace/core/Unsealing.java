package io.rondo.dfs.namespace.core;

import io.rondo.base.undo.UndoLog;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.SealedPart;
import io.rondo.dfs.protocol.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/** The parts of manifests that were journaled for sealed directories that are being opened, and for outputs that are being added to a directory. */
final class Unsealing {
    /** How many bytes of a manifest are decoded at a time. */
    private static final int PIECE = 1 << 20;

    private final StateMap<Long, Parts> parts;

    /** The parts that have come for a directory. */
    record Parts(long directory, List<byte[]> bytes) implements Keyed<Long> {
        @Override
        public Long key() {
            return directory;
        }

        Parts plus(byte[] more) {
            List<byte[]> longer = new ArrayList<>(bytes);
            longer.add(more);
            return new Parts(directory, longer);
        }
    }

    Unsealing(UndoLog log) {
        parts = new StateMap<>(log);
    }

    void take(SealedPart part) {
        Parts before = part.index() == 0 ? new Parts(part.directory(), List.of()) : parts.get(part.directory());
        if (before == null || part.index() != before.bytes().size()) {
            throw new IllegalStateException(
                    "the part " + part.index() + " of a manifest does not follow the one before");
        }
        parts.put(before.plus(part.bytes()));
    }

    /** The number of parts that have come. */
    int count(long directory) {
        return parts.has(directory) ? parts.get(directory).bytes().size() : 0;
    }

    /** Drops the parts for directories that no longer exist. */
    void keepOnly(LongPredicate present) {
        parts.matching(each -> !present.test(each.directory())).forEach(each -> parts.remove(each.directory()));
    }

    SortedTree<Long, Parts> parts() {
        return parts.current();
    }

    void restore(List<SealedPart> saved) {
        parts.restore(List.of());
        saved.forEach(this::take);
    }

    /**
     * Returns the directory with an inode for each file. All snapshots that contain the directory contain these files.
     */
    DirectoryInode open(SealedDirectory sealed, LongSupplier numbers) {
        return directory(sealed, parts.remove(sealed.number()), LocationHistory.ALWAYS, numbers);
    }

    /** Returns a job's output with an inode for each file, which no snapshot contains. The parts stay. */
    DirectoryInode written(SealedDirectory output, LongSupplier numbers) {
        return directory(output, parts.get(output.number()), output.history(), numbers);
    }

    private static DirectoryInode directory(
            SealedDirectory sealed, Parts manifest, LocationHistory history, LongSupplier numbers) {
        Contents contents = contents(manifest.bytes());
        InodeAttributes before = sealed.attributes();
        DirectoryInode empty = new DirectoryInode(
                sealed.number(),
                sealed.name(),
                new InodeAttributes(before.owner(), before.group(), before.mode(), 0, 0),
                sealed.modified(),
                sealed.accessed(),
                sealed.history(),
                SortedTree.empty(),
                SubtreeTotals.NOTHING,
                sealed.quota(),
                0,
                LongestPath.NONE);
        InodeAttributes ofFiles = new InodeAttributes(
                before.owner(), before.group(), InodeAttributes.FILE_MODE, before.replication(), before.chunkSize());
        return contents.fill(empty, ofFiles, history, numbers);
    }

    private static Contents contents(List<byte[]> parts) {
        Contents contents = new Contents();
        Manifest.WIRE.decodeInPieces(
                ManifestParts.joined(parts),
                PIECE,
                piece -> piece.files()
                        .forEach(file ->
                                contents.add(StorePath.known(file.name()).names(), file)));
        return contents;
    }

    /** A file without its name. It takes a third of the memory of a {@link SealedFile}. */
    private record PackedFile(long length, byte[] chunks) {}

    /** The files of a manifest as a tree, since their names may contain slashes. */
    private static final class Contents {
        private final TreeMap<String, PackedFile> files = new TreeMap<>();
        private final TreeMap<String, Contents> directories = new TreeMap<>();

        /** Skips a file without a name: it cannot be read, and is deleted with the job's leftovers. */
        void add(List<String> names, SealedFile file) {
            if (names.isEmpty()) {
                return;
            }
            Contents at = this;
            for (String name : names.subList(0, names.size() - 1)) {
                at = at.directories.computeIfAbsent(name, directory -> new Contents());
            }
            at.files.putIfAbsent(
                    names.get(names.size() - 1), new PackedFile(file.length(), PackedChunks.pack(file.chunks(), "")));
        }

        DirectoryInode fill(
                DirectoryInode directory, InodeAttributes ofFiles, LocationHistory history, LongSupplier numbers) {
            TreeMap<String, Inode> children = new TreeMap<>();
            while (!files.isEmpty()) { // each is released when its inode is made
                Map.Entry<String, PackedFile> next = files.pollFirstEntry();
                FileInode file = new FileInode(
                        numbers.getAsLong(),
                        next.getKey(),
                        ofFiles,
                        directory.modified(),
                        directory.accessed(),
                        history,
                        2, // opened once, and closed
                        next.getValue().length(),
                        next.getValue().chunks(),
                        null,
                        null);
                children.put(file.name(), file);
            }
            directories.forEach((name, contents) -> {
                DirectoryInode empty = DirectoryInode.empty(
                        numbers.getAsLong(), name, directory.attributes(), directory.modified(), history);
                children.put(name, contents.fill(empty, ofFiles, history, numbers));
            });
            return directory.withChildren(List.copyOf(children.values()));
        }
    }
}
