package io.rondo.mapreduce.task;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Links to cached files in the current directory of the process, where Java code opens relative names. Without a cluster
 * that is the user's directory, which all jobs share. So a link exists only while an attempt that needs it runs, takes
 * no name that a user's file has, and makes another job's attempts wait if they need the same name. Thread-safe.
 */
final class CurrentDirectoryLinks {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentDirectoryLinks.class);
    private static final long PID = ProcessHandle.current().pid();
    private static final Pattern TARGET = Pattern.compile(".*/\\.hadoop/links-(\\d{1,18})/.*");
    /** Another process does not tell when it has removed its link. */
    private static final long POLL_MILLIS = 100;

    static final CurrentDirectoryLinks OF_PROCESS =
            new CurrentDirectoryLinks(Path.of("").toAbsolutePath());

    private final Path directory;
    /** The number of attempts that use each link. */
    private final Map<Path, Integer> uses = new HashMap<>();
    /** Those that were made for links with a slash in their name. */
    private final Set<Path> madeDirectories = new HashSet<>();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(OF_PROCESS::removeAll, "rondo-cache-links"));
        } catch (IllegalStateException exiting) {
            LOG.debug("the process is ending already");
        }
    }

    CurrentDirectoryLinks(Path directory) {
        this.directory = directory;
    }

    /** The name of the directory in which a job has the targets. It tells others whether a link's process lives. */
    static String targetsName() {
        return "links-" + PID;
    }

    /** Only for a job's own directory. A minicluster puts links to its user's files there, which yield to the cache. */
    synchronized void makeRoomFor(Collection<String> names) throws IOException {
        for (String name : names) {
            Path first = directory.resolve(Path.of(name).normalize().getName(0));
            if (Files.isSymbolicLink(first) && ownerOf(first).isEmpty()) {
                Files.deleteIfExists(first);
            }
        }
    }

    /**
     * Links each name to the same name in {@code targets} until the result is closed. An attempt takes all its names or
     * none, so two never wait for each other.
     */
    synchronized Closeable take(Path targets, Collection<String> names, Runnable progress)
            throws IOException, InterruptedException {
        while (true) {
            List<Path> taken = new ArrayList<>();
            boolean complete = false;
            try {
                complete = tryTake(targets, names, taken);
            } finally {
                if (!complete) {
                    release(taken);
                }
            }
            if (complete) {
                return () -> release(taken);
            }
            progress.run();
            wait(POLL_MILLIS);
        }
    }

    private boolean tryTake(Path targets, Collection<String> names, List<Path> taken) throws IOException {
        for (String name : names) {
            Path link = directory.resolve(name);
            Path target = targets.resolve(name);
            Optional<Long> owner = ownerOf(link);
            if (uses.containsKey(link) && owner.isPresent()) {
                if (!Files.readSymbolicLink(link).equals(target)) {
                    return false;
                }
            } else {
                if (owner.isPresent()) {
                    if (owner.get() != PID && ProcessHandle.of(owner.get()).isPresent() && Files.exists(link)) {
                        return false;
                    }
                    Files.deleteIfExists(link);
                } else if (Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
                    requireSame(link, target, name);
                    continue;
                }
                try {
                    makeDirectories(link.getParent());
                    Files.createSymbolicLink(link, target);
                } catch (FileAlreadyExistsException e) {
                    if (ownerOf(link).isPresent()) {
                        return false;
                    }
                    throw e;
                } catch (IOException e) {
                    LOG.warn("The cached file {} gets no link in {}: {}", name, directory, e.toString());
                    continue;
                }
            }
            uses.merge(link, 1, Integer::sum);
            taken.add(link);
        }
        return true;
    }

    private void makeDirectories(Path parent) throws IOException {
        if (!Files.exists(parent)) {
            makeDirectories(parent.getParent());
            madeDirectories.add(Files.createDirectory(parent));
        }
    }

    /** The process that has made the link; empty if it is none of these links. */
    private static Optional<Long> ownerOf(Path link) {
        try {
            Matcher target = TARGET.matcher(Files.readSymbolicLink(link).toString());
            return target.matches() ? Optional.of(Long.parseLong(target.group(1))) : Optional.empty();
        } catch (IOException noLink) {
            return Optional.empty();
        }
    }

    /** Usually the user's file is the very one that was cached. Otherwise a task would silently read the wrong one. */
    private static void requireSame(Path own, Path cached, String name) throws IOException {
        if (!contains(own, cached)) {
            throw new IOException("Tasks expect the cached file " + name + " in the current directory, but " + own
                    + " is another one. Run the job from another directory, or with -D rondo.jvm-per-task=true, which"
                    + " gives each task a directory of its own.");
        }
    }

    private static boolean contains(Path own, Path cached) throws IOException {
        if (!Files.isDirectory(cached)) {
            return Files.isRegularFile(own) && Files.isRegularFile(cached) && Files.mismatch(own, cached) < 0;
        }
        try (var children = Files.newDirectoryStream(cached)) {
            for (Path child : children) {
                if (!Files.isSymbolicLink(child) && !contains(own.resolve(child.getFileName()), child)) {
                    return false;
                }
            }
        }
        return Files.isDirectory(own);
    }

    private synchronized void release(List<Path> links) {
        for (Path link : links) {
            if (uses.computeIfPresent(link, (unused, count) -> count == 1 ? null : count - 1) == null) {
                remove(link);
            }
        }
    }

    private synchronized void removeAll() {
        uses.keySet().forEach(this::remove);
    }

    private void remove(Path link) {
        if (ownerOf(link).equals(Optional.of(PID)) && !link.toFile().delete()) {
            LOG.warn("The link {} cannot be removed.", link);
        }
        Path parent = link.getParent();
        while (madeDirectories.contains(parent) && parent.toFile().delete()) { // unless it has other entries
            madeDirectories.remove(parent);
            parent = parent.getParent();
        }
    }
}
