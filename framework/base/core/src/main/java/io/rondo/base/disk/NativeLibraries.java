package io.rondo.base.disk;

import io.rondo.base.config.UserHome;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives libraries a directory for their native code. They unpack it into Java's temporary directory, from which it cannot be loaded
 * if that is mounted {@code noexec}. Thread-safe: the class's monitor guards its fields.
 */
public final class NativeLibraries {
    /** Of zstd, Snappy, SQLite and Netty. Rondo uses only the Java code of LZ4. */
    private static final List<String> DIRECTORY_PROPERTIES =
            List.of("ZstdTempFolder", "org.xerial.snappy.tempdir", "org.sqlite.tmpdir", "io.netty.native.workdir");

    /** What they throw, at first and at later uses. SQLite words only this failure as one to open a connection, with no more words. */
    private static final String FAILURES =
            "UnsatisfiedLinkError.*(?i:zstd|snappy|sqlite)|NativeLibraryNotFoundException"
                    + "|Cannot unpack libzstd|: Error opening connection$|FAILED_TO_LOAD_NATIVE_LIBRARY"
                    + "|Could not initialize class (com\\.github\\.luben|org\\.xerial)\\.";

    private static final int WRITABLE_BY_OTHERS = 0022;
    private static final int STICKY = 01000;

    private static final int MAX_CAUSES = 20;

    private static boolean prepared;
    private static boolean withoutDirectory;

    private NativeLibraries() {}

    /** To be called before one of them is used. Changes nothing if Java's directory will do, and no property that the user has set. */
    public static synchronized void prepare() {
        if (prepared) {
            return;
        }
        prepared = true;
        if (allowsExecution(Path.of(System.getProperty("java.io.tmpdir")))) {
            return;
        }
        for (File directory : otherDirectories()) {
            if ((directory.mkdirs() || directory.isDirectory()) && allowsExecution(directory.toPath())) {
                DIRECTORY_PROPERTIES.forEach(name -> System.getProperties().putIfAbsent(name, directory.getPath()));
                return;
            }
        }
        withoutDirectory = true;
    }

    private static List<File> otherDirectories() {
        List<File> directories = new ArrayList<>();
        tmpdir().ifPresent(named -> directories.add(new File(named).getAbsoluteFile()));
        Stream.of("/tmp", "/var/tmp")
                .map(File::new)
                .filter(NativeLibraries::protectsOwnFiles)
                .forEach(directories::add);
        Path own = UserHome.directory(); // for a user without an account it lies in "?"
        if (own.isAbsolute() && Files.isDirectory(own.resolveSibling("."))) {
            directories.add(own.resolve("native").toFile());
        }
        return directories;
    }

    /** Whether no other user can replace a file in a directory between its unpacking and its loading. */
    static boolean protectsOwnFiles(File directory) {
        try {
            int mode = (Integer) Files.getAttribute(directory.toPath(), "unix:mode");
            return (mode & WRITABLE_BY_OTHERS) == 0 || (mode & STICKY) != 0;
        } catch (IOException | UnsupportedOperationException missing) {
            return false;
        }
    }

    private static Optional<String> tmpdir() {
        return Optional.ofNullable(System.getenv("TMPDIR")).filter(named -> !named.isEmpty());
    }

    /** False if the directory cannot be written, or its file system is mounted {@code noexec}. */
    public static boolean allowsExecution(Path directory) {
        // A temporary file's random name would make each command wait for a secure generator.
        File probe = directory
                .resolve(".rondo-probe-" + Long.toHexString(System.nanoTime()))
                .toFile();
        try {
            if (!probe.createNewFile()) {
                return allowsExecution(directory);
            }
            boolean allowed = probe.setExecutable(true) && probe.canExecute();
            return probe.delete() && allowed;
        } catch (IOException e) {
            return false;
        }
    }

    /** The refusal to show in place of a failure to load native code, if this process has found no directory for it. */
    public static synchronized Optional<RondoException> explain(Throwable failure) {
        if (!withoutDirectory
                || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .map(Throwable::toString)
                        .noneMatch(Pattern.compile(FAILURES).asPredicate())) {
            return Optional.empty();
        }
        return Optional.of(new RondoException(
                ErrorKind.USER,
                "temporary-unusable",
                "Native code, as for zstd and SQLite, cannot be loaded, since "
                        + tmpdir().orElse(System.getProperty("java.io.tmpdir"))
                        + " is mounted noexec or cannot be written: mount it with exec, or set TMPDIR to a directory"
                        + " that allows both.",
                failure));
    }
}
