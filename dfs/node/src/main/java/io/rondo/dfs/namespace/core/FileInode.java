package io.rondo.dfs.namespace.core;

import io.rondo.dfs.model.ChunkRef;
import java.util.List;

/**
 * A file. It is kept small, since there may be millions.
 *
 * @param opened twice the number of times that a writer has opened it, plus one while the last writer is not done
 * @param packedChunks encoded by {@link PackedChunks}
 * @param writer null while nobody writes the file
 * @param later null if each snapshot that contains the file may contain all its chunks
 */
record FileInode(
        long number,
        String name,
        InodeAttributes attributes,
        long modified,
        long accessed,
        LocationHistory history,
        int opened,
        long length,
        byte[] packedChunks,
        Writer writer,
        LaterChunks later)
        implements Inode {
    /**
     * The writer of an open file.
     *
     * @param rights the file's attributes when it was opened, with the user who opened it as the owner
     * @param seen when the writer opened the file, recorded a chunk or said that it is still there, whichever was last
     */
    record Writer(InodeAttributes rights, long seen) {}

    /**
     * The chunks from index {@code first} on, which were written when {@code since} was the id of the next snapshot. So
     * no earlier one contains them.
     */
    record LaterChunks(int first, int since) {}

    FileInode {
        if ((opened & 1) == 0) {
            writer = null;
        } else if (writer == null) { // it has just been opened, or an earlier version stored it
            writer = new Writer(attributes, modified);
        }
    }

    /** A new file, open for its first writer. */
    static FileInode empty(long number, String name, InodeAttributes attributes, long time, LocationHistory history) {
        return new FileInode(number, name, attributes, time, time, history, 3, 0, PackedChunks.NONE, null, null);
    }

    /** The writer id of chunks that are written to this file. */
    static String writerId(long number) {
        return "i" + number;
    }

    List<ChunkRef> chunks() {
        return PackedChunks.unpack(packedChunks, writerId(number));
    }

    int chunkCount() {
        return PackedChunks.count(packedChunks);
    }

    @Override
    public int generation() {
        return opened >> 1;
    }

    boolean writing() {
        return (opened & 1) != 0;
    }

    FileInode withMoreChunks(List<ChunkRef> more, long time) {
        long added = more.stream().mapToLong(ChunkRef::length).sum();
        byte[] packed = PackedChunks.append(packedChunks, more, writerId(number));
        return withContent(more.isEmpty() ? modified : time, length + added, packed, later);
    }

    /** Keeps the first {@code keep} chunks and puts {@code tail} in place of the others. */
    FileInode withTail(int keep, List<ChunkRef> tail, long time) {
        List<ChunkRef> kept = chunks().subList(0, keep);
        long keptBytes = kept.stream().mapToLong(ChunkRef::length).sum();
        byte[] packed = PackedChunks.append(PackedChunks.NONE, kept, writerId(number));
        return withContent(time, keptBytes, packed, later).withMoreChunks(tail, time);
    }

    /**
     * Notes that the chunks from this index on have just been written.
     *
     * @param next the id of the next snapshot; 0 if it does not matter
     */
    FileInode written(int from, int next) {
        boolean inNone = history.since() >= next && history.capturedBefore().isEmpty();
        if (next == 0 || inNone) {
            return this;
        }
        int first = later != null && later.since() == next ? Math.min(later.first(), from) : from;
        return withContent(modified, length, packedChunks, new LaterChunks(first, next));
    }

    private FileInode withContent(long time, long newLength, byte[] newChunks, LaterChunks newLater) {
        return new FileInode(
                number, name, attributes, time, accessed, history, opened, newLength, newChunks, writer, newLater);
    }

    private FileInode withWriter(int newOpened, Writer newWriter) {
        return new FileInode(
                number,
                name,
                attributes,
                modified,
                accessed,
                history,
                newOpened,
                length,
                packedChunks,
                newWriter,
                later);
    }

    /**
     * Opens the file for another writer, in place of the last.
     *
     * @param user null for the file's owner
     */
    FileInode reopened(long time, String user) {
        InodeAttributes rights = user == null ? attributes : attributes.withOwner(user);
        return withWriter((generation() + 1) << 1 | 1, new Writer(rights, time));
    }

    /** Notes a sign of the writer, if there is one. */
    FileInode seen(long time) {
        return writing() ? withWriter(opened, new Writer(writer.rights(), time)) : this;
    }

    /** Marks the last writer as done. */
    FileInode closed() {
        return withWriter(opened & -2, null);
    }

    /** Makes sure that the last writer can write nothing more. */
    FileInode fenced() {
        return withWriter((generation() + 1) << 1, null);
    }

    @Override
    public SubtreeTotals totals() {
        return new SubtreeTotals(1, 0, length, length * attributes.replication());
    }

    @Override
    public FileInode movedTo(String newName, LocationHistory newHistory) {
        return withMetadata(newName, attributes, modified, accessed, newHistory);
    }

    @Override
    public FileInode withAttributes(InodeAttributes newAttributes, long newModified, long newAccessed) {
        return withMetadata(name, newAttributes, newModified, newAccessed, history);
    }

    private FileInode withMetadata(
            String newName,
            InodeAttributes newAttributes,
            long newModified,
            long newAccessed,
            LocationHistory newHistory) {
        return new FileInode(
                number,
                newName,
                newAttributes,
                newModified,
                newAccessed,
                newHistory,
                opened,
                length,
                packedChunks,
                writer,
                later);
    }
}
