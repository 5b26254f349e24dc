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
import java.util.Map;

/** The owners, groups and modes of local files. */
final class LocalProtection implements Protection {
    private static final String ATTRIBUTES = "unix:mode,uid,gid";

    /** Java has no access to POSIX ACLs, but on Linux the copy of a directory, which is empty, gets them. */
    @Override
    public void makeLike(String model, String directory) throws IOException {
        Path path = LocalStorage.path(directory).toAbsolutePath();
        try {
            Files.copy(LocalStorage.path(model), path, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (FileAlreadyExistsException e) {
            // The step is being repeated.
        }
        copy(model, directory);
        Disk.syncDirectory(path.getParent());
    }

    @Override
    public boolean copy(String model, String entry) throws IOException {
        Path path = LocalStorage.path(entry);
        if (!path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return true;
        }
        Map<String, Object> wanted = Files.readAttributes(LocalStorage.path(model), ATTRIBUTES);
        boolean directory = Files.isDirectory(path);
        int mode = (int) wanted.get("mode") & (directory ? 07777 : 0777); // a job's data must not become setuid
        int allowed = trySet(path, "gid", wanted.get("gid")) ? mode : Protection.forAnotherGroup(mode);
        trySet(path, "mode", allowed);
        trySet(path, "uid", wanted.get("uid"));
        boolean kept = (((int) Files.getAttribute(path, "unix:mode") ^ mode) & 0777) == 0;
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
        return kept;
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
