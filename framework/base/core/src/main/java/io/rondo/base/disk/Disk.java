package io.rondo.base.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;

/** Static methods for directories on POSIX file systems, for callers without {@link DiskOperations}. */
public final class Disk {
    private Disk() {}

    /**
     * Makes a directory's entries durable. A file system that has no such call, as VirtualBox's shared folders, answers
     * with EINVAL. That is ignored, as PostgreSQL does, since nothing more can be done there.
     */
    public static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            try {
                channel.force(true);
            } catch (IOException e) {
                if (!isInvalidArgument(e)) {
                    throw e;
                }
            }
        }
    }

    /** Java reports EINVAL only by its text, in the user's language. Linux gives that error for a sync of the null device. */
    private static boolean isInvalidArgument(IOException failure) {
        if ("Invalid argument".equals(failure.getMessage())) {
            return true;
        }
        try (FileChannel device = FileChannel.open(Path.of("/dev/null"), StandardOpenOption.READ)) {
            device.force(true);
            return false;
        } catch (IOException e) {
            return e.getMessage() != null && e.getMessage().equals(failure.getMessage());
        }
    }

    /** Deletes a file or a directory tree. A missing file is no error, nor is a concurrent deletion. */
    public static void deleteTree(Path root) throws IOException {
        if (!Files.exists(root, java.nio.file.LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.deleteIfExists(directory);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
