package io.rondo.base.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes temporary directories on a disk. The default directory may be in memory, where spills would not save any. */
public final class ScratchDirectories {
    private ScratchDirectories() {}

    /** Makes a directory with {@code name} in its name. */
    public static Path make(String name) {
        try {
            return Files.createTempDirectory(root(), "rondo-" + name + "-");
        } catch (IOException e) {
            throw new UncheckedIOException("no temporary directory can be made in " + root(), e);
        }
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
