package io.rondo.dfs.client;

import io.rondo.api.Internal;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A client's view of the store. Paths are absolute, {@code /}-separated, without a scheme. Thread-safe, blocking. Finds
 * the namespace leader by itself and retries while a failure may be temporary. Errors are {@link
 * io.rondo.base.error.RondoException}s with codes {@code no-such-path}, {@code path-exists}, {@code access-denied},
 * {@code not-a-directory}, {@code is-a-directory}, {@code directory-not-empty}, {@code no-space}, {@code
 * store-unreachable}, {@code chunk-lost}.
 */
public interface FileStore extends AutoCloseable {
    /** The user who owns the files that this client makes: the name in its certificate, if it has one. */
    String user();

    /** The id of the cluster, which a restore keeps. Empty if the store does not tell. */
    @Internal
    default String clusterId() {
        return "";
    }

    /** Whether a master or a storage node of the store's cluster has this address, given as host:port. */
    @Internal
    default boolean isAt(String address) {
        return false;
    }

    /**
     * The store as another client of the same connection sees it. Closing the result ends only the open streams of that client.
     *
     * @param client tells clients apart by its identity
     */
    @Internal
    default FileStore forClient(Object client) {
        throw new UnsupportedOperationException(getClass().getName() + " serves one client.");
    }

    /** Operations on many paths at once. */
    @Internal
    default Batches batches() {
        throw new UnsupportedOperationException(getClass().getName() + " has no batches.");
    }

    Optional<PathStatus> status(String path);

    /** The children of a directory, sorted by name; for a file, the file itself. */
    List<PathStatus> list(String path);

    /** Creates a directory and its missing ancestors. Returns false if it exists already. */
    default boolean mkdirs(String path) {
        return mkdirs(path, 0755);
    }

    /** Creates a directory with a POSIX mode, and its missing ancestors. */
    boolean mkdirs(String path, int mode);

    /** Renames atomically. Fails if the target exists. */
    void rename(String from, String to);

    /** Renames atomically and replaces the target: a file, or an empty directory if {@code from} is a directory. */
    void replace(String from, String to);

    /** Like {@link #list}, with the files' chunks. Needs few calls for any number of files. */
    List<ListedEntry> listWithChunks(String path);

    /** A listed path. {@code chunks} is empty for a directory, and for a file that the user may not read. */
    record ListedEntry(PathStatus status, List<ChunkRef> chunks) {
        public boolean unreadable() {
            return !status.directory() && status.length() > 0 && chunks.isEmpty();
        }
    }

    /** Deletes a path. Returns false if it does not exist. */
    boolean delete(String path, boolean recursive);

    /** The space of all live storage nodes, about a second old. {@code used} includes all replicas, and {@code free} counts each disk once. */
    Space space();

    /** In bytes. */
    record Space(long used, long free) {}

    /** Changes the mode, owner, group or times of a path. */
    void setAttributes(String path, AttributeChanges attributes);

    /** The same for a caller that goes on to all paths below. The entries of a sealed directory may then change with it, at no cost. */
    @Internal
    default void setAttributesOfTop(String path, AttributeChanges attributes) {
        setAttributes(path, attributes);
    }

    /**
     * New attributes. A negative mode or time and an empty name keep the present value. Times are in milliseconds since
     * 1970.
     */
    record AttributeChanges(int mode, String owner, String group, long modified, long accessed) {}

    /** Totals, quotas and snapshots of directories. */
    DirectoryAdmin directoryAdmin();

    /** Appends files to another and removes them, atomically and without copying. It refuses open files, and the same name twice. */
    void concat(String target, List<String> sources);

    /** Creates a file, which is visible at once and empty until the writer syncs or closes it. */
    default StoreOutput create(String path, boolean overwrite) {
        return create(path, overwrite, 0644);
    }

    /** Creates a file with a POSIX mode, and its missing ancestors. */
    StoreOutput create(String path, boolean overwrite, int mode);

    StoreOutput append(String path);

    /**
     * Truncates a file. Snapshots keep the removed bytes. Refused with {@code bad-length} if the file is shorter, and
     * with {@code being-written} if it has a writer.
     */
    void truncate(String path, long length);

    StoreInput open(String path);

    /** Reads a whole file, which must fit into memory. */
    default byte[] readAll(String path) {
        try (StoreInput in = open(path)) {
            byte[] bytes = new byte[Math.toIntExact(in.length())];
            int at = 0;
            while (at < bytes.length) {
                int n = in.read(at, bytes, at, bytes.length - at);
                if (n < 0) {
                    throw new IOException("the file ends after " + at + " of " + bytes.length + " bytes");
                }
                at += n;
            }
            return bytes;
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, ErrorCode.STORE_UNREACHABLE, path + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Opens a file only if the path still has this inode and generation; fails with {@code file-changed} otherwise. */
    StoreInput open(String path, long inode, long generation);

    /**
     * Opens the current content of an inode, whatever its path is now.
     *
     * @param inside the file's name if the inode is a sealed directory; otherwise empty
     */
    OpenedFile open(long inode, String inside);

    /** An open file and its status when it was opened. */
    record OpenedFile(PathStatus status, StoreInput input) {}

    /** Whether the file has a writer. */
    boolean isBeingWritten(String path);

    /** Fences the file's writer, if there is one. What it has synced stays. */
    void endWriting(String path);

    /**
     * Throws {@code access-denied} if the user may not access the path; if it does not exist, if the user may not
     * create it.
     *
     * @param permissions the sum of 4 to read, 2 to write and 1 to traverse
     */
    void checkAccess(String path, int permissions);

    /**
     * Whether safe mode is on. The namespace then cannot be changed: clients are refused with {@code safe-mode}, and
     * jobs wait before their commit.
     */
    boolean safeMode();

    /** Turns safe mode on or off. */
    void setSafeMode(boolean on);

    /** How long removed files stay in their user's trash. Zero: they are deleted at once. */
    Duration trashInterval();

    /** Reads chunks as one file, without asking the namespace leader. */
    StoreInput open(List<ChunkRef> chunks);

    /** The same for chunks that another process has listed. The path is opened if this one needs tokens for them. */
    default StoreInput open(String path, List<ChunkRef> chunks) {
        return open(chunks);
    }

    /** The position, length and hosts of each chunk. */
    List<ChunkLocation> locate(List<ChunkRef> chunks);

    /** The position, length and hosts of each chunk of a file. */
    List<ChunkLocation> locate(String path);

    record ChunkLocation(long start, long length, List<String> hosts) {}

    /**
     * A file that is being written. {@link #close} makes it complete and durable, or abandons what is not yet synced if
     * a write has failed. It fails if another client has removed or replaced the file, and frees the file in any case.
     */
    interface StoreOutput extends AutoCloseable {
        void write(byte[] bytes, int offset, int length) throws IOException;

        /** Makes everything written so far durable and visible to new readers. */
        void sync() throws IOException;

        @Override
        void close() throws IOException;
    }

    /** Positioned reads, which verify checksums and try other replicas on errors. Thread-safe. */
    interface StoreInput extends AutoCloseable {
        long length();

        /** Reads at least one byte; returns -1 at the end of the file. */
        int read(long position, byte[] target, int offset, int length) throws IOException;

        @Override
        void close();
    }

    /** The outputs of jobs, which appear completely or not at all. */
    OutputTransactions transactions();

    /** Reads a chunk that belongs to no file, such as a task's manifest. */
    byte[] readChunk(ChunkRef chunk);

    /** Closes the files that are still being written, and gives a warning for each one whose bytes it cannot store. */
    @Override
    void close();
}
