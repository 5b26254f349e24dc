package io.rondo.dfs.namespace.core;

import io.rondo.base.undo.UndoLog;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.model.SealedInodes;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.SealedPart;
import io.rondo.dfs.protocol.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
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
     *
     * @param keepsNumbers whether the entries get the numbers of {@link SealedInodes}, instead of new ones
     */
    DirectoryInode open(SealedDirectory sealed, boolean keepsNumbers, LongSupplier numbers) {
        long first = SealedInodes.firstIn(sealed.number());
        return directory(
                sealed,
                parts.remove(sealed.number()),
                LocationHistory.ALWAYS,
                place -> keepsNumbers ? first + place : numbers.getAsLong());
    }

    /** Returns a job's output with an inode for each file, which no snapshot contains. The parts stay. */
    DirectoryInode written(SealedDirectory output, LongSupplier numbers) {
        return directory(output, parts.get(output.number()), output.history(), place -> numbers.getAsLong());
    }

    /** What the inodes of a directory's entries are made of. {@code numbers} takes an entry's place in the manifest. */
    private record Template(
            InodeAttributes ofFiles,
            InodeAttributes ofDirectories,
            long modified,
            long accessed,
            LocationHistory history,
            IntToLongFunction numbers) {}

    private static DirectoryInode directory(
            SealedDirectory sealed, Parts manifest, LocationHistory history, IntToLongFunction numbers) {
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
        SealedDirectory.Contents entries = sealed.ofEntries();
        InodeAttributes common = entries.attributes();
        return contents.fill(
                empty,
                new Template(
                        new InodeAttributes(
                                common.owner(),
                                common.group(),
                                InodeAttributes.FILE_MODE,
                                common.replication(),
                                common.chunkSize()),
                        new InodeAttributes(common.owner(), common.group(), common.mode(), 0, 0),
                        entries.modified(),
                        entries.accessed(),
                        history,
                        numbers));
    }

    private static Contents contents(List<byte[]> parts) {
        Contents contents = new Contents(-1);
        Manifest.WIRE.decodeInPieces(
                ManifestParts.joined(parts),
                PIECE,
                piece -> piece.files()
                        .forEach(file ->
                                contents.add(StorePath.known(file.name()).names(), file)));
        return contents;
    }

    /** A file without its name. It takes a third of the memory of a {@link SealedFile}. */
    private record PackedFile(int place, long length, byte[] chunks) {}

    /** The files of a manifest as a tree, since their names may contain slashes. */
    private static final class Contents {
        private final TreeMap<String, PackedFile> files = new TreeMap<>();
        private final TreeMap<String, Contents> directories = new TreeMap<>();
        private final int place;

        /** The place of the next entry. Only the top counts. */
        private int entries;

        Contents(int place) {
            this.place = place;
        }

        /** Skips a file without a name: it cannot be read, and is deleted with the job's leftovers. */
        void add(List<String> names, SealedFile file) {
            if (names.isEmpty()) {
                return;
            }
            Contents at = this;
            for (String name : names.subList(0, names.size() - 1)) {
                at = at.directories.computeIfAbsent(name, directory -> new Contents(entries++));
            }
            at.files.computeIfAbsent(
                    names.get(names.size() - 1),
                    name -> new PackedFile(entries++, file.length(), PackedChunks.pack(file.chunks(), "")));
        }

        DirectoryInode fill(DirectoryInode directory, Template template) {
            TreeMap<String, Inode> children = new TreeMap<>();
            while (!files.isEmpty()) { // each is released when its inode is made
                Map.Entry<String, PackedFile> next = files.pollFirstEntry();
                FileInode file = new FileInode(
                        template.numbers.applyAsLong(next.getValue().place()),
                        next.getKey(),
                        template.ofFiles,
                        template.modified,
                        template.accessed,
                        template.history,
                        2, // opened once, and closed
                        next.getValue().length(),
                        next.getValue().chunks(),
                        null,
                        null);
                children.put(file.name(), file);
            }
            directories.forEach((name, contents) -> {
                DirectoryInode empty = DirectoryInode.empty(
                        template.numbers.applyAsLong(contents.place),
                        name,
                        template.ofDirectories,
                        template.modified,
                        template.history);
                children.put(name, contents.fill(empty, template));
            });
            return directory.withChildren(List.copyOf(children.values()));
        }
    }
}
