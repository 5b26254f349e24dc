package io.rondo.engine.data.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.UUID;

/** Finds out whom a file system names as the owner of this process's files. An export that squashes users names another. */
final class OwnerProbe {
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final Path OFFSETS = Path.of("/proc/self/fdinfo");

    private OwnerProbe() {}

    /**
     * Makes a file in the directory, and looks at it through its descriptor, since another user could put a file under its
     * name. Empty if the directory cannot be written, or the system is not Linux.
     */
    static Optional<UserPrincipal> in(Path directory) {
        Path probe = directory.resolve(".rondo-owner-" + UUID.randomUUID());
        try {
            FileChannel channel = FileChannel.open(probe, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            try (channel) {
                return ownerOf(channel);
            } finally {
                Files.deleteIfExists(probe);
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Java does not tell a channel's descriptor, so it is found by a random offset. */
    private static Optional<UserPrincipal> ownerOf(FileChannel channel) throws IOException {
        channel.position(new SecureRandom().nextInt(1 << 30, Integer.MAX_VALUE));
        try (DirectoryStream<Path> all = Files.newDirectoryStream(OFFSETS)) {
            for (Path info : all) {
                if (isAt(info, channel.position())) {
                    return Optional.of(Files.getOwner(DESCRIPTORS.resolve(info.getFileName())));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isAt(Path info, long offset) {
        try {
            return Files.readString(info).startsWith("pos:\t" + offset + "\n");
        } catch (IOException e) {
            return false; // another thread has closed it
        }
    }
}
