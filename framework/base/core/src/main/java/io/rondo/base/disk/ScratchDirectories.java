package io.rondo.base.disk;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Makes temporary directories on a disk. The default directory may be in memory, where spills would not save any. */
public final class ScratchDirectories {
    /** Where {@code bin/lib/launch.sh} cannot write to it, it gives Java the directory that {@code TMPDIR} names. */
    private static final Path JAVAS_OWN = Path.of("/tmp");

    private ScratchDirectories() {}

    /** Makes a directory with {@code name} in its name. */
    public static Path make(String name) {
        try {
            return Files.createTempDirectory(root(), "rondo-" + name + "-");
        } catch (IOException e) {
            throw failure(root(), e);
        }
    }

    /** What to throw if no temporary directory can be made in this root. */
    public static RuntimeException failure(Path root, IOException cause) {
        if (Files.isDirectory(root) && Files.isWritable(root)) {
            return new UncheckedIOException("no temporary directory can be made in " + root, cause);
        }
        return new RondoException(
                ErrorKind.USER,
                "temporary-unusable",
                "The temporary directory " + root + " is missing or cannot be written. "
                        + (root.equals(JAVAS_OWN) && System.getenv("RONDO_ROOT") != null
                                ? "Set TMPDIR to a directory that can be written."
                                : "Name another with the JVM's option -Djava.io.tmpdir."),
                cause);
    }

    /** For a JVM that this one starts, which must not fall back on a directory that this one has had to leave. */
    public static List<String> flagsOfChild() {
        return Files.isWritable(JAVAS_OWN)
                ? List.of()
                : List.of("-Djava.io.tmpdir="
                        + Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath());
    }

    /** The directory in which they are made. */
    public static Path root() {
        Path usual = Path.of(System.getProperty("java.io.tmpdir"));
        Path onDisk = Path.of("/var/tmp");
        try {
            boolean memory = Files.getFileStore(usual).type().equals("tmpfs");
            return memory && Files.isWritable(onDisk) ? onDisk : usual;
        } catch (IOException e) {
            return usual; // the type is unknown; creating the directory will show whether it can be used
        }
    }
}
