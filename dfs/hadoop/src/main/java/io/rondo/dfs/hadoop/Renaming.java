package io.rondo.dfs.hadoop;

import io.rondo.dfs.model.PathStatus;
import java.io.FileNotFoundException;
import java.io.IOException;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.ParentNotDirectoryException;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.security.AccessControlException;

/** Implements {@code FileSystem.rename}: to a new name, or into an existing directory. For one call. */
final class Renaming {
    private final ManagedFileSystem files;

    /** Why the last try has failed. */
    private String cause = "It cannot be moved into or onto itself";

    Renaming(ManagedFileSystem files) {
        this.files = files;
    }

    /** Returns false in the cases in which HDFS does. */
    boolean rename(Path source, Path target) throws IOException {
        return tryRename(source, target) || ManagedFileSystem.refused(source, cause);
    }

    private boolean tryRename(Path source, Path target) throws IOException {
        String from = files.inStore(source);
        String to = files.inStore(target);
        if (from.equals("/") || to.startsWith(from + "/")) {
            return false;
        }
        if (from.equals(to)) {
            return files.find(source).filter(moved -> !moved.directory()).isPresent();
        }
        try {
            if (renamed(source, to)) {
                return true;
            }
        } catch (AccessControlException e) {
            if (!isDirectory(target)) { // a move into a directory needs no right to its parent
                throw e;
            }
        }
        return isDirectory(target) && renamedInto(source, target);
    }

    private boolean isDirectory(Path path) throws IOException {
        return files.find(path).filter(PathStatus::directory).isPresent();
    }

    /** Returns false if the target exists, or in the other cases in which HDFS does. */
    private boolean renamed(Path source, String to) throws IOException {
        try {
            HadoopExceptions.translate(source, () -> {
                files.store().rename(files.inStore(source), to);
                return null;
            });
            return true;
        } catch (FileNotFoundException | FileAlreadyExistsException | ParentNotDirectoryException e) {
            FileSystem.LOG.debug("rename refused", e);
            cause = e.getMessage();
            return false;
        }
    }

    private boolean renamedInto(Path source, Path target) throws IOException {
        String directory = files.inStore(target);
        String from = files.inStore(source);
        String to = (directory.equals("/") ? "" : directory) + "/" + source.getName();
        if (from.equals(to)) {
            return files.find(source).isPresent();
        }
        return !to.startsWith(from + "/") && renamed(source, to);
    }
}
