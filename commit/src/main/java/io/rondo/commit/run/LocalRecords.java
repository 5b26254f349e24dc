package io.rondo.commit.run;

import io.rondo.base.wire.Wire;
import io.rondo.engine.data.disk.LocalStorage;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Private copies of the records that lie in tables, in the directory of runs. They tell {@code bin/recover} which program
 * can reach such a run, since no code is loaded that a target names. A retry does not need them.
 */
final class LocalRecords {
    private static final Logger LOG = LoggerFactory.getLogger(LocalRecords.class);
    private static final String PREFIX = ".rondo-record-";

    private LocalRecords() {}

    /** @param directory a URI, as for all methods; only a local directory holds copies */
    static void write(String directory, RunRecord run) {
        try {
            // A temporary file is closed to other users from the start.
            Path draft = Files.createTempFile(Files.createDirectories(LocalStorage.path(directory)), ".rondo-", "");
            Files.move(Files.write(draft, Wire.of(RunRecord.class).encode(run)), file(directory, run.place()));
        } catch (IOException e) {
            LOG.debug("no copy of {} can be kept: {}", run.place(), e.toString());
        }
    }

    /** Only this user's. */
    static List<RunRecord> in(String directory) throws IOException {
        List<RunRecord> runs = new ArrayList<>();
        if (directory.startsWith("file:") && Files.isDirectory(LocalStorage.path(directory))) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(LocalStorage.path(directory), PREFIX + "*")) {
                files.forEach(file -> read(file).ifPresent(runs::add));
            }
        }
        return runs;
    }

    static Optional<RunRecord> of(String directory, String place) {
        return directory.startsWith("file:")
                ? read(file(directory, place)).filter(run -> run.place().equals(place))
                : Optional.empty();
    }

    private static Optional<RunRecord> read(Path file) {
        try {
            return new LocalStorage().isOwn(file.toUri().toString())
                    ? Optional.of(Wire.of(RunRecord.class).decode(Files.readAllBytes(file)))
                            .filter(run -> RunPlace.isUri(run.place()))
                    : Optional.empty();
        } catch (IOException | RuntimeException e) { // its run has just ended, or a power cut has damaged it
            return Optional.empty();
        }
    }

    static void remove(String directory, String place) {
        try {
            if (directory.startsWith("file:")) {
                Files.deleteIfExists(file(directory, place));
            }
        } catch (IOException e) {
            LOG.debug("the copy of {} cannot be removed: {}", place, e.toString());
        }
    }

    static Path file(String directory, String place) {
        return LocalStorage.path(directory).resolve(PREFIX + RunPlace.idIn(place));
    }
}
