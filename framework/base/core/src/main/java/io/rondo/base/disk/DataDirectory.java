package io.rondo.base.disk;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * A directory that one daemon uses exclusively until it is closed. Every daemon must call {@link #take} before it
 * writes or deletes anything in a directory.
 *
 * <p>A directory is accepted if it is missing or empty, if it has the marker file of the same kind of daemon, or if
 * it contains only files that such a daemon wrote before marker files existed. Any other directory is refused and
 * left unchanged. An accepted directory gets a marker file, and other users lose access to it. A daemon deletes only
 * its own files, and never the directory itself, which may be a mount point.
 *
 * <p>No option overrides a refusal: moving the files is as quick, and such an option would end up in scripts. The
 * marker is not synced, since the files identify the daemon if it is lost.
 */
public final class DataDirectory implements AutoCloseable {
    /** The name of the lock file. */
    public static final String LOCK = DirectoryCheck.MARKER + ".lock";

    private static final Set<PosixFilePermission> FOR_OWNER = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FOR_OTHERS = PosixFilePermissions.fromString("------rwx");

    private final Path path;
    private final List<Path> unmarked;
    private final DirectoryLock lock;

    private DataDirectory(Path path, List<Path> unmarked, DirectoryLock lock) {
        this.path = path;
        this.unmarked = List.copyOf(unmarked);
        this.lock = lock;
    }

    /**
     * Takes exclusive use of a directory, and creates it if it is missing.
     *
     * <p>Throws USER {@code folder-refused} if the directory may not be used. Throws {@code folder-unusable} if the
     * file system fails: USER if this user has no access, else RESOURCE.
     */
    public static DataDirectory take(Path given, DirectoryKind kind) {
        try {
            Path directory = DirectoryCheck.real(given);
            DirectoryCheck.check(directory, kind);
            create(directory);
            restrictToOwner(directory);
            return mark(directory, kind, DirectoryLock.take(directory));
        } catch (AccessDeniedException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    ErrorCode.FOLDER_UNUSABLE,
                    "The directory " + given + " cannot be used: the user " + System.getProperty("user.name")
                            + " has no access to " + e.getFile() + ".",
                    e);
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    ErrorCode.FOLDER_UNUSABLE,
                    "The directory " + given + " cannot be used: " + e,
                    e);
        }
    }

    private static void create(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            Path parent = directory.getParent();
            if (!Files.exists(parent)) {
                DiskOperations.REAL.makeDirectoriesDurably(parent);
            }
            DiskOperations.REAL.makeDirectory(directory);
            DiskOperations.REAL.forceDirectory(parent);
        }
    }

    private static void restrictToOwner(Path directory) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        Set<PosixFilePermission> permissions = view.readAttributes().permissions();
        if (permissions.equals(FOR_OWNER)) {
            return;
        }
        try {
            view.setPermissions(FOR_OWNER);
        } catch (FileSystemException e) {
            // Another user owns the directory. One that is shared with a group is accepted; a read-only one fails
            // later.
            if (Files.isWritable(directory) && !Collections.disjoint(permissions, FOR_OTHERS)) {
                throw DirectoryCheck.refused(
                        "The directory " + directory + " is accessible to all users of this machine, and "
                                + System.getProperty("user.name") + " cannot change that, as it belongs to "
                                + view.getOwner().getName() + ". Change its owner, or use a new directory inside it.");
            }
        }
    }

    private static DataDirectory mark(Path directory, DirectoryKind kind, DirectoryLock lock) throws IOException {
        try {
            // Another daemon may have taken it since the first check.
            List<Path> unmarked = DirectoryCheck.check(directory, kind);
            if (DirectoryCheck.marker(directory).isEmpty()) {
                Files.writeString(
                        directory.resolve(DirectoryCheck.MARKER),
                        kind.name() + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS);
            }
            return new DataDirectory(directory, unmarked, lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** The directory's real path. */
    public Path path() {
        return path;
    }

    /** Returns files of an earlier version of the daemon, if the directory had no marker file; else nothing. */
    public List<Path> unmarked() {
        return unmarked;
    }

    /** Releases the directory. Its content stays. Idempotent. */
    @Override
    public void close() {
        lock.close();
    }
}
