package io.rondo.commit.output;

import io.rondo.base.fault.FaultPoint;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.ListedFiles.Listed;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Publishes a {@link ForeignOutput} that is one file. The destination has no _SUCCESS to name its job, so the job's
 * hidden directory tells how far it has come:
 *
 * <pre>
 * directories present      state                            next step
 * ready, with the file     prepared                         rename the file to NAME
 * ready, without the file  renamed, or lost                 compare NAME with _SUCCESS; rename ready to published
 * published                published; NAME may have moved   clean
 * attempts alone           lost                             refuse
 * none                     cleaned                          none: the call is late
 * </pre>
 */
final class FilePublication {
    private final OutputStorage storage;
    private final PreparedDirectory prepared;
    private final String destination;
    private final Predicate<Entry> mayReplace;

    FilePublication(
            OutputStorage storage, PreparedDirectory prepared, String destination, Predicate<Entry> mayReplace) {
        this.storage = storage;
        this.prepared = prepared;
        this.destination = destination;
        this.mayReplace = mayReplace;
    }

    boolean isDone() throws IOException {
        return storage.stat(prepared.uri()).isEmpty()
                && storage.stat(prepared.emptied()).isPresent();
    }

    /**
     * Evidence: the file is renamed only if it is whole. If it is gone from the prepared directory, the destination must
     * have its length and checksum.
     */
    void run() throws IOException {
        if (isDone()) {
            return;
        } else if (storage.stat(prepared.attempts()).isEmpty()
                && storage.stat(prepared.uri()).isEmpty()) {
            throw new NoSuchFileException(prepared.uri());
        }
        Map.Entry<String, Listed> file = prepared.listed(this::find).entrySet().stream()
                .findFirst()
                .orElseThrow(() -> prepared.damaged("lists no file"));
        String source = storage.resolve(prepared.uri(), file.getKey());
        if (storage.stat(source).isPresent()) {
            prepared.requireWhole(this::find);
            rename(source);
        } else if (!FileEvidence.matches(
                storage, destination, file.getValue().length(), file.getValue().crc())) {
            throw prepared.damaged("has lost its file, which is not at the destination either");
        }
        FaultPoint.OUTPUT_PUBLISHED.reached();
        storage.move(prepared.uri(), prepared.emptied());
    }

    private void rename(String source) throws IOException {
        Optional<Entry> present = storage.stat(destination);
        FaultPoint.OUTPUT_PUBLISHING.reached();
        if (present.filter(mayReplace).isPresent()) {
            new OutputProtection(storage, destination).passOn(destination, source);
            storage.replace(source, destination);
        } else if (present.isPresent()) {
            throw prepared.blockedAt(destination, null);
        } else {
            try {
                storage.move(source, destination);
            } catch (FileAlreadyExistsException e) {
                throw prepared.blockedAt(destination, e);
            }
        }
    }

    private Optional<Entry> find(String path) throws IOException {
        Optional<Entry> file = storage.stat(storage.resolve(prepared.uri(), path));
        if (file.isEmpty() && isDone()) {
            throw new NoSuchFileException(prepared.uri()); // another call has just published it
        }
        return file;
    }
}
