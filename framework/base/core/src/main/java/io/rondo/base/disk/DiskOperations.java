package io.rondo.base.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The file system operations that durable storage needs. {@link #REAL} uses the file systems of this host; tests use
 * implementations that fail or that lose unsynced data. A failed sync must not be retried, as the kernel may have
 * dropped the pages.
 */
public interface DiskOperations {
    DiskOperations REAL = new RealDisk();

    /** For files that end with their process: it syncs neither directories nor the files that it replaces. */
    DiskOperations SCRATCH = new ScratchDisk();

    /** Opens a file like {@link FileChannel#open}. {@link #REAL} returns the JDK's own channel. */
    FileChannel open(Path file, OpenOption... options) throws IOException;

    /** Creates a directory, whose parent must exist. An existing directory is no error. */
    void makeDirectory(Path directory) throws IOException;

    /** Like {@link #makeDirectory}, and closes the directory to other users where the file system has permissions. */
    default void makePrivateDirectory(Path directory) throws IOException {
        makeDirectory(directory);
    }

    /** Renames a file atomically. An existing file of the new name is replaced. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file or an empty directory. */
    void delete(Path file) throws IOException;

    boolean exists(Path file);

    boolean isDirectory(Path file);

    long size(Path file) throws IOException;

    /** Returns the entries of a directory, sorted by name. */
    List<Path> list(Path directory) throws IOException;

    /** Syncs a directory, so that its entries survive a power failure. */
    void forceDirectory(Path directory) throws IOException;

    /** Returns the free bytes of the directory's file system. */
    long usableSpace(Path directory) throws IOException;

    /**
     * Creates a directory and its missing parents, which survive a power failure after return. Each is synced before
     * the next is created. So at most the lowest existing directory may be unsynced, by a process that was killed.
     */
    default void makeDirectoriesDurably(Path directory) throws IOException {
        Deque<Path> missing = new ArrayDeque<>();
        Path at = directory.toAbsolutePath().normalize();
        while (at.getParent() != null && !isDirectory(at)) {
            missing.push(at);
            at = at.getParent();
        }
        if (at.getParent() != null) {
            try {
                forceDirectory(at.getParent());
            } catch (AccessDeniedException e) {
                // The parent cannot be opened, so another process created this directory.
            }
        }
        for (Path next : missing) {
            makeDirectory(next);
            forceDirectory(next.getParent());
        }
    }

    /** Reads a whole small file. */
    default byte[] readAll(Path file) throws IOException {
        try (FileChannel channel = open(file, StandardOpenOption.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(channel.size()));
            while (bytes.hasRemaining() && channel.read(bytes) >= 0) {
                // reads on
            }
            if (bytes.hasRemaining()) {
                throw new IOException("the file " + file + " became shorter while it was read");
            }
            return bytes.array();
        }
    }

    /**
     * Replaces a file's content atomically. The new content survives a power failure after return. Only one call at a
     * time may replace the same file. A crash may leave a temporary file, which the next call deletes.
     */
    default void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling("." + file.getFileName() + ".new");
        deleteIfExists(temporary);
        try (FileChannel channel = open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer buffer = ByteBuffer.wrap(content);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.force(true);
        }
        rename(temporary, file);
        forceDirectory(file.toAbsolutePath().getParent());
    }

    /** Deletes a file if it exists. Returns whether it existed. */
    default boolean deleteIfExists(Path file) throws IOException {
        try {
            delete(file);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Deletes a file or a directory tree. A missing one is no error. Symbolic links are deleted, not followed. */
    default void deleteTree(Path root) throws IOException {
        try {
            deleteIfExists(root);
        } catch (DirectoryNotEmptyException e) {
            for (Path inside : list(root)) {
                deleteTree(inside);
            }
            deleteIfExists(root);
        }
    }
}
