package io.rondo.dfs.node;

import io.rondo.base.disk.DataDirectory;
import io.rondo.base.disk.DirectoryKind;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Locks the data directories of a storage node, each meant to be on a disk of its own. Some may have failed. */
final class NodeDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDirectories.class);
    private static final DirectoryKind KIND = DirectoryKind.of(
            "storage node", "\\.?node-id(\\.new)?", "\\.?(orders|scrub)(\\.new)?|chunks|incoming|quarantine|namespace");

    private NodeDirectories() {}

    /**
     * Locks the directories until the result is closed. A directory whose disk fails is skipped here; the node may
     * still read from it or do without. Throws like {@link DataDirectory#take} if a directory is refused, or if this
     * user may access none.
     */
    static Closer take(List<Path> data) {
        Closer locks = new Closer();
        List<RondoException> failures = new ArrayList<>();
        try {
            for (Path directory : data) {
                try {
                    locks.add(DataDirectory.take(directory, KIND));
                } catch (RondoException e) {
                    if (!e.is(ErrorCode.FOLDER_UNUSABLE)) {
                        throw e;
                    }
                    failures.add(e);
                }
            }
            if (failures.size() == data.size() && failures.get(0).kind() == ErrorKind.USER) {
                throw failures.get(0);
            }
        } catch (RuntimeException e) {
            locks.close();
            throw e;
        }
        failures.forEach(failure -> LOG.warn(failure.getMessage()));
        return locks;
    }
}
