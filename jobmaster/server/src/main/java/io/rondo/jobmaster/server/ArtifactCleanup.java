package io.rondo.jobmaster.server;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.submit.Artifacts;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes from the store what clients have uploaded for jobs that are over or were never submitted, and the
 * temporary outputs of clients that have died.
 *
 * <p>Files that a client still needs are kept: programs are in one directory for each day, and a client uses only that
 * of its own day. So if nothing was added to a directory for two days, only submitted jobs use it, or clients that have
 * taken more than a day between preparing and submitting a job. Job files are kept for a day for the same reason.
 * Blocks.
 */
final class ArtifactCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactCleanup.class);
    private static final Duration PROGRAMS = Duration.ofDays(2);
    private static final Duration JOB_FILES = Duration.ofDays(1);
    /** A client that is alive changes its temporary directory far more often. */
    private static final Duration TEMPORARY = Duration.ofDays(1);

    private final FileStore store;
    private final Supplier<Set<String>> needed;

    /** @param needed URIs that unfinished jobs refer to */
    ArtifactCleanup(FileStore store, Supplier<Set<String>> needed) {
        this.store = store;
        this.needed = needed;
    }

    /** @param now in milliseconds since 1970 */
    void remove(long now) {
        List<PathStatus> temporary = children(StorePath.TEMPORARY_DIRECTORY).stream()
                .filter(directory -> isOlder(directory, TEMPORARY, now))
                .toList();
        List<PathStatus> programs = children(StorePath.ENGINE_DIRECTORY).stream()
                .filter(directory -> Artifacts.isDirectory(directory.path()) && isOlder(directory, PROGRAMS, now))
                .toList();
        List<PathStatus> jobFiles = children(JobSubmission.FILES).stream()
                .filter(file -> isOlder(file, JOB_FILES, now))
                .toList();
        if (temporary.isEmpty() && programs.isEmpty() && jobFiles.isEmpty()) {
            return;
        }
        // Read after the listing, so that it includes all jobs that were submitted until then.
        Set<String> paths = needed.get().stream()
                .filter(StoreUri::isInStore)
                .map(StoreUri::path)
                .collect(Collectors.toSet());
        Predicate<PathStatus> unused =
                directory -> paths.stream().noneMatch(path -> path.startsWith(directory.path() + "/"));
        temporary.stream().filter(unused).forEach(directory -> tryDelete(store, directory.path(), true));
        programs.stream().filter(unused).forEach(directory -> removePrograms(directory.path()));
        jobFiles.stream()
                .filter(file -> !paths.contains(file.path()))
                .forEach(file -> tryDelete(store, file.path(), false));
    }

    private void removePrograms(String directory) {
        if (!tryDelete(store, directory, true)) {
            children(directory).forEach(entry -> tryDelete(store, entry.path(), true));
        }
    }

    /**
     * Deletes a path that users can change. Logs a refusal and returns false, since a user's directory or snapshot must
     * hold up nothing else. Throws passing failures.
     */
    static boolean tryDelete(FileStore store, String path, boolean recursive) {
        try {
            store.delete(path, recursive);
            return true;
        } catch (RondoException e) {
            if (e.kind() == ErrorKind.RETRYABLE) {
                throw e;
            }
            LOG.warn("No job needs {}, but it cannot be removed: {}", path, e.getMessage());
            return false;
        }
    }

    private static boolean isOlder(PathStatus entry, Duration age, long now) {
        return now - entry.modified() > age.toMillis();
    }

    private List<PathStatus> children(String directory) {
        try {
            return store.list(directory);
        } catch (RondoException e) {
            if (e.is(ErrorCode.NO_SUCH_PATH)) {
                return List.of();
            }
            throw e;
        }
    }
}
