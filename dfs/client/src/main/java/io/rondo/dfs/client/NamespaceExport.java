package io.rondo.dfs.client;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.PagedSnapshot;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.text.ShellWords;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the whole namespace to a file, from which it can be restored if ZooKeeper's data is lost. The chunks stay in
 * the store: each export takes a snapshot of the root, which keeps them until the next export.
 */
public final class NamespaceExport {
    /** The prefix of the snapshots' names. The time follows. */
    private static final String SNAPSHOT = "export-";

    private static final Pattern NAME =
            Pattern.compile(SNAPSHOT + "\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\d(\\.\\d+)?Z");

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceExport.class);
    private static final Duration EXPORT_TIMEOUT = Duration.ofMinutes(30);

    private final NamespaceClient namespace;
    private final DirectoryAdmin directories;
    private final SnapshotStore snapshots;

    /** @param snapshots where leaders store their snapshots */
    public NamespaceExport(NamespaceClient namespace, DirectoryAdmin directories, SnapshotStore snapshots) {
        this.namespace = namespace;
        this.directories = directories;
        this.snapshots = snapshots;
    }

    /**
     * Writes a new file, completely or not at all. Returns the name of the snapshot of the root that keeps the chunks,
     * and drops the snapshots of exports that began earlier. Throws USER {@code path-exists}, {@code file-unusable}, or
     * {@code export-overtaken} if an export that began later has dropped this one's snapshot.
     */
    public String to(Path file) {
        return to(file, LOG::warn);
    }

    /** The same, and tells {@code warnings} of each earlier export's snapshot that stays, as in safe mode. */
    public String to(Path file, Consumer<String> warnings) {
        Path target = file.toAbsolutePath().normalize();
        requireNew(target);
        String snapshot = nameSnapshot();
        List<String> earlier;
        try {
            NamespaceReply.Exported exported = (NamespaceReply.Exported)
                    namespace.call(new NamespaceRequest.Export(UUID.randomUUID().toString(), snapshot), EXPORT_TIMEOUT);
            try {
                earlier = write(exported, target, snapshot);
            } finally {
                cleanUp(() -> {
                    if (exported.reference() != null) {
                        snapshots.discard(exported.reference());
                    }
                });
            }
        } catch (IOException | RuntimeException e) {
            cleanUp(() -> directories.dropSnapshot("/", snapshot));
            throw e instanceof RondoException known ? known : unusable(target, e);
        }
        earlier.forEach(old -> dropEarlier(old, warnings));
        return snapshot;
    }

    private void dropEarlier(String snapshot, Consumer<String> warnings) {
        try {
            directories.dropSnapshot("/", snapshot);
        } catch (RondoException e) {
            if (!e.is(ErrorCode.NO_SUCH_PATH)) { // otherwise another export has dropped it
                warnings.accept("The snapshot of an earlier export stays, and keeps the space of removed files. "
                        + e.getMessage() + " Then export again, or run bin/fs -deleteSnapshot / "
                        + ShellWords.quoted(snapshot) + ".");
            }
        }
    }

    /** The snapshots of earlier exports. Throws if the given snapshot is gone. */
    private List<String> earlier(String snapshot) {
        List<String> exports = directories.snapshots().stream() // sorted by the time when they were taken
                .filter(taken -> taken.directory().equals("/") && isSnapshot(taken.name()))
                .map(DirectoryAdmin.TakenSnapshot::name)
                .toList();
        int own = exports.indexOf(snapshot);
        if (own < 0) {
            throw RondoException.user(
                    "export-overtaken",
                    "The snapshot /.snapshot/" + snapshot
                            + ", which keeps the data of this export, was dropped while it"
                            + " was being written: a later export is done, or a user removed it. No"
                            + " file was written.");
        }
        return exports.subList(0, own);
    }

    /** Makes the name of a new export's snapshot. */
    public static String nameSnapshot() {
        return SNAPSHOT
                + Instant.now().truncatedTo(ChronoUnit.MILLIS).toString().replace(':', '-');
    }

    /** Whether a name is one that {@link #nameSnapshot} makes. */
    public static boolean isSnapshot(String name) {
        return NAME.matcher(name).matches();
    }

    private static void requireNew(Path file) {
        if (Files.exists(file)) {
            throw RondoException.user(
                    ErrorCode.PATH_EXISTS, file + " exists already. An export is written to a file of its own.");
        }
        if (!Files.isDirectory(file.getParent())) {
            throw RondoException.user(
                    "file-unusable",
                    "The file " + file + " cannot be written, since " + file.getParent()
                            + " is not a directory. Create it, or choose another place.");
        }
    }

    private static RondoException unusable(Path file, Exception e) {
        return new RondoException(ErrorKind.USER, "file-unusable", "The file " + file + " cannot be written: " + e, e);
    }

    /** Returns the snapshots of earlier exports, which this one replaces. */
    private List<String> write(NamespaceReply.Exported exported, Path file, String snapshot) throws IOException {
        Path temporary = file.resolveSibling("." + snapshot + ".new"); // another export may be writing
        List<String> earlier;
        try {
            copy(exported, temporary);
            earlier = earlier(snapshot);
            requireNew(file);
            DiskOperations.REAL.rename(temporary, file);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
        DiskOperations.REAL.forceDirectory(file.getParent());
        return earlier;
    }

    /** Copies the namespace to a file and reads it back. */
    private void copy(NamespaceReply.Exported exported, Path file) throws IOException {
        try (InputStream in = exported.reference() == null
                        ? new ByteArrayInputStream(exported.inline())
                        : snapshots.open(exported.reference());
                FileChannel out = FileChannel.open(
                        file,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            in.transferTo(Channels.newOutputStream(out));
            out.force(true);
        }
        try (InputStream written = new BufferedInputStream(Files.newInputStream(file))) {
            PagedSnapshot.requireWhole(written);
        }
    }

    /** Runs a step of cleaning up. If it fails, as in safe mode, the next export or the sweep of orphans does it. */
    private static void cleanUp(Runnable step) {
        try {
            step.run();
        } catch (RondoException e) {
            LOG.debug("cleaning up after an export failed: {}", e.getMessage());
        }
    }
}
