package io.rondo.base.security;

import io.rondo.base.disk.Disk;
import io.rondo.base.text.ShellWords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Set;

/** Files that only their owner may read. */
public final class PrivateFiles {
    private static final Set<PosixFilePermission> FOR_OTHERS = PosixFilePermissions.fromString("------rwx");
    private static final Set<PosixFilePermission> FOR_GROUP_AND_OTHERS = PosixFilePermissions.fromString("---rwxrwx");

    private PrivateFiles() {}

    /** Makes a directory and its missing parents for their owner alone. An existing one stays as it is. */
    public static void makeDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces the file in one step, since running daemons read it. */
    public static void write(Path file, byte[] bytes) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        makeDirectories(directory);
        Path partial = Files.createTempFile(directory, ".", ".partial"); // has mode 600
        try {
            Files.write(partial, bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            Disk.syncDirectory(directory);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Throws if others than the owner have access to the file. If root owns it, its group may have access too. */
    public static String read(Path file) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        boolean ownedByRoot = Files.getAttribute(file, "unix:uid").equals(0);
        if (!Collections.disjoint(permissions, ownedByRoot ? FOR_OTHERS : FOR_GROUP_AND_OTHERS)) {
            throw new IOException("other users have access to " + file.getFileName() + " ("
                    + PosixFilePermissions.toString(permissions) + "). Close all of them with chmod -R go= "
                    + ShellWords.path(file.toAbsolutePath().getParent()));
        }
        return Files.readString(file);
    }
}
