package io.rondo.engine.data.disk;

import io.rondo.base.disk.Disk;
import io.rondo.engine.data.storage.Protection;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/** The owners, groups, modes and ACLs of local files. */
final class LocalProtection implements Protection {
    private static final String ATTRIBUTES = "unix:mode,uid,gid";

    @Override
    public void makeLike(String model, String directory) throws IOException {
        make(model, directory, mode -> mode);
    }

    /** With the setgid bit, what one member of the group makes in the directory is open to the others. */
    @Override
    public void makeForWriters(String model, String directory) throws IOException {
        make(model, directory, mode -> Protection.forWriters(mode) | ((mode & 020) == 0 ? 0 : 02000));
    }

    /** On Linux, the copy of a directory, which is empty, gets its extended attributes. */
    private static void make(String model, String directory, IntUnaryOperator rights) throws IOException {
        Path path = LocalStorage.path(directory).toAbsolutePath();
        try {
            if (Files.isDirectory(LocalStorage.path(model))) {
                Files.copy(LocalStorage.path(model), path, StandardCopyOption.COPY_ATTRIBUTES);
            } else {
                Files.createDirectory(path);
            }
        } catch (FileAlreadyExistsException e) {
            // The step is being repeated.
        }
        copy(model, directory, rights);
        Disk.syncDirectory(path);
        Disk.syncDirectory(path.getParent());
    }

    @Override
    public Set<Loss> copy(String model, String entry) throws IOException {
        return copy(model, entry, mode -> mode);
    }

    @Override
    public Optional<String> obstacleToReplacing(String entry, String own) throws IOException {
        return Renames.mountWithin(LocalStorage.path(entry))
                .map(mount -> "holds the mount point " + mount + ". Unmount that, or choose another output");
    }

    @Override
    public int openness(String file) throws IOException {
        Path path = LocalStorage.path(file);
        return path.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Protection.openness(
                        (int) Files.getAttribute(path, "unix:mode"),
                        !PosixAcls.of(path).isEmpty())
                : 0;
    }

    private static Set<Loss> copy(String model, String entry, IntUnaryOperator rights) throws IOException {
        Path path = LocalStorage.path(entry);
        if (!path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return Set.of();
        }
        Map<String, Object> wanted = Files.readAttributes(LocalStorage.path(model), ATTRIBUTES);
        boolean directory = Files.isDirectory(path);
        // A job's data must not become setuid.
        int mode = rights.applyAsInt((int) wanted.get("mode")) & (directory ? 07777 : 0777);
        PosixAcls acls = PosixAcls.of(LocalStorage.path(model));
        Map<String, Object> found = new HashMap<>(Files.readAttributes(path, ATTRIBUTES));
        boolean sameMode = ((int) found.put("mode", wanted.get("mode")) & 07777) == mode;
        if (sameMode
                && found.equals(wanted)
                && acls.equals(PosixAcls.of(path))
                && (!directory || (mode & 0700) == 0700)) {
            return Set.of(); // as most files of an output are, which need no sync
        }
        boolean sameGroup = trySet(path, "gid", wanted.get("gid"));
        // Without its ACL, the mask would give the group what only the named users had.
        int allowed = !acls.giveTo(path) ? mode & ~077 : sameGroup ? mode : Protection.forAnotherGroup(mode);
        trySet(path, "mode", allowed);
        Set<Loss> lost = EnumSet.noneOf(Loss.class);
        if (!trySet(path, "uid", wanted.get("uid")) && Protection.favoursOwner(allowed)) {
            lost.add(Loss.OWNER);
        }
        if ((((int) Files.getAttribute(path, "unix:mode") ^ mode) & 0777) != 0) {
            lost.add(Loss.GROUP_OR_MODE);
        }
        if (directory && !(Files.isReadable(path) && Files.isWritable(path) && Files.isExecutable(path))) {
            trySet(path, "mode", allowed | 0700);
        }
        if (directory) {
            Disk.syncDirectory(path);
        } else if (Files.isReadable(path)) {
            try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
                file.force(true);
            }
        }
        return lost;
    }

    /** Returns false if this user may not set the attribute, or if the mount sets it, as on FAT. */
    private static boolean trySet(Path path, String attribute, Object value) throws IOException {
        try {
            if (!Files.getAttribute(path, "unix:" + attribute).equals(value)) {
                Files.setAttribute(path, "unix:" + attribute, value);
            }
            return true;
        } catch (NoSuchFileException e) {
            throw e;
        } catch (FileSystemException e) {
            return false;
        }
    }
}
