package io.rondo.cli.copy;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.targets.PositionDirectory;
import io.rondo.formats.table.FileTable;
import java.io.IOException;

/** A mirror's position, which shows that the target's tables are the mirror's own. */
public record MirrorPosition(Storage storage, String uri) {
    /** For a thread that uses a job's storages. */
    public static MirrorPosition of(CopyArguments given) {
        String uri = FileTable.uri(given.one("incremental").orElseThrow());
        return new MirrorPosition(JobStorages.find().orElseThrow().apply(uri), uri);
    }

    /** A position counts also if it is damaged, or if a killed run has set it aside and not yet renamed its successor. */
    boolean exists() throws IOException {
        try {
            return directory().exists();
        } catch (RondoException e) {
            rethrowIfStorageFailed(e);
            return storage.stat(uri + "/" + Position.FILE).isPresent();
        }
    }

    /** Whether the mirror's first run, alive or dead, holds the position. It may have published its tables already. */
    public boolean isPending() {
        try {
            return directory().isReserved() && !directory().exists();
        } catch (RondoException e) {
            rethrowIfStorageFailed(e);
            return false;
        }
    }

    /** Throws USER {@code output-reserved} if the position {@link #isPending}. */
    void requireNotPending() {
        if (isPending()) {
            directory().requireFree();
        }
    }

    private PositionDirectory directory() {
        return new PositionDirectory(storage, uri);
    }

    /** A path that cannot hold a position is left to the submission, since a copy that replaces all tables needs no position. */
    private static void rethrowIfStorageFailed(RondoException e) {
        if (!e.code().equals("position-unusable") || e.getCause() != null) {
            throw e;
        }
    }
}
