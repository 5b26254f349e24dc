package io.rondo.base.config;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * The miniclusters that this user runs on this host. Each has a file with its masters' addresses, which is locked while
 * its process lives, so a killed one does not count.
 */
public final class RunningMiniclusters {
    /** Stands for the addresses of the user's only minicluster. */
    public static final String NAME = "mini";

    /** Random, since processes in different containers may have the same id. */
    private static final String OWN_FILE =
            Long.toHexString(ThreadLocalRandom.current().nextLong());

    private RunningMiniclusters() {}

    /** Each host has its own, since several may share the user's home. */
    public static Path directory() {
        return UserHome.directory().resolve("miniclusters").resolve(host());
    }

    /** Asks the kernel, since Java would wait for a name server. */
    private static String host() {
        try {
            return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).get(0);
        } catch (IOException e) {
            return "localhost"; // not Linux
        }
    }

    private static Path ownFile() {
        return directory().resolve(OWN_FILE);
    }

    /** Lets other processes find the minicluster of this one, until the result is closed. */
    public static AutoCloseable register(String addresses) throws IOException {
        Files.createDirectories(directory());
        Path file = Files.writeString(ownFile(), addresses);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        try {
            channel.lock();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        return () -> {
            try (channel) {
                Files.deleteIfExists(file);
            }
        };
    }

    /** The addresses of each minicluster in another process. Synchronized, as a JVM refuses overlapping locks. */
    public static synchronized List<String> all() {
        try (Stream<Path> files = Files.list(directory())) {
            return files.filter(file -> !file.equals(ownFile())) // closing it would release its lock
                    .flatMap(file -> addressesIfLocked(file).stream())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of(); // this user has never started one
        }
    }

    private static Optional<String> addressesIfLocked(Path file) {
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null
                    ? Optional.of(Files.readString(file))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // it has just ended
        }
    }

    /** The cluster of a command that needs one and was given none: {@link #NAME}, or empty if no minicluster runs. */
    public static String byDefault() {
        return all().isEmpty() ? "" : NAME;
    }

    /** Whether the cluster was given as {@link #NAME}, which settings replace by its addresses. */
    public static boolean isNamedIn(Settings settings) {
        return settings.namesMinicluster();
    }

    /** Replaces {@link #NAME} by addresses if it stands for one cluster. It is an error only once it is called. */
    public static String resolve(String cluster) {
        List<String> running = cluster.equals(NAME) ? all() : List.of();
        return running.size() == 1 ? running.get(0) : cluster;
    }

    /** Like {@link #resolve}, but throws RETRYABLE {@code no-cluster} unless the name stands for one cluster. */
    public static String require(String cluster) {
        String resolved = resolve(cluster);
        if (resolved.equals(NAME)) {
            List<String> running = all();
            throw RondoException.retryable(
                    ErrorCode.NO_CLUSTER,
                    running.isEmpty()
                            ? "No minicluster of yours is running. Start one with bin/minicluster."
                            : "Several miniclusters of yours are running. Choose one with --cluster "
                                    + String.join(" or --cluster ", running) + ".");
        }
        return resolved;
    }
}
