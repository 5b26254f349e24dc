package io.rondo.engine.data.storage;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A file system for inputs, for one URI scheme ({@code file}, {@code rondo}, {@code hdfs}). Thread-safe. */
public interface Storage {
    String scheme();

    /** Whether no output of a job can be committed here. */
    default boolean readOnly() {
        return false;
    }

    /** A file or directory. {@code identity} as in {@link FileSlice}; {@code modifiedMillis} is 0 if it is not told. */
    record Entry(String uri, boolean directory, long length, String identity, long modifiedMillis) {
        public Entry(String uri, boolean directory, long length, String identity) {
            this(uri, directory, length, identity, 0);
        }

        /** All of a file, on no host in particular. */
        public FileSlice whole(Optional<String> compression) {
            return new FileSlice(uri, identity, 0, length, length, List.of(), compression);
        }
    }

    Optional<Entry> stat(String uri) throws IOException;

    /** The direct children of a directory, sorted by name. */
    List<Entry> list(String uri) throws IOException;

    /** The name of a file or directory within its parent. */
    default String name(Entry entry) {
        return entry.uri().substring(entry.uri().lastIndexOf('/') + 1);
    }

    /**
     * With its length, tells whether a file is still what an earlier run has read. Unlike the identity, it is the same
     * wherever the storage is mounted: a checksum if the storage keeps one, and else the time of the last change.
     */
    default String stamp(Entry file) throws IOException {
        return file.identity().substring(file.identity().lastIndexOf('/') + 1);
    }

    /** Whether two identities of a path are those of the same, unchanged file. Another host or release may have found the first. */
    default boolean isUnchanged(String listed, String found) {
        return listed.equals(found);
    }

    /** Whether a writer is known to have had the file open when it was listed, or since then. */
    default boolean isBeingWritten(Entry file) {
        return false;
    }

    /** Splits a file at its block boundaries: one slice for each block, with the block's hosts. */
    List<FileSlice> blocks(Entry file) throws IOException;

    /**
     * Opens a file and checks that it still has the slice's identity. If the file has grown, only its length at the
     * time of the listing is read.
     */
    InputFile open(FileSlice slice) throws IOException;

    /** The first bytes of a file: as many as it has, up to the limit. */
    default byte[] readStart(Entry entry, int limit) throws IOException {
        byte[] bytes = new byte[(int) Math.min(limit, entry.length())];
        try (InputFile file =
                open(new FileSlice(entry.uri(), entry.identity(), 0, bytes.length, entry.length(), List.of()))) {
            readFully(entry, file, 0, bytes);
        }
        return bytes;
    }

    /** Fills the target from a position of the entry's open file. */
    static void readFully(Entry entry, InputFile file, long position, byte[] target) throws IOException {
        for (int at = 0; at < target.length; ) {
            int read = file.read(position + at, target, at, target.length - at);
            if (read < 0) {
                throw new EOFException(entry.uri() + " ends early");
            }
            at += read;
        }
    }
}
