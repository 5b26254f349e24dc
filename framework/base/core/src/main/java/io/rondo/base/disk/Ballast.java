package io.rondo.base.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that reserves disk space. It is deleted when something must be written while the disk is full. Its content
 * has no meaning; a crash may leave it behind.
 */
public final class Ballast {
    private static final Logger LOG = LoggerFactory.getLogger(Ballast.class);
    private static final int BLOCK = 1 << 20;

    private final DiskOperations disk;
    private final Path file;

    /** @param file a path for this file alone; its directory must exist when {@link #hold} is called */
    public Ballast(DiskOperations disk, Path file) {
        this.disk = disk;
        this.file = file;
    }

    /**
     * Writes the file with this size, rounded down to whole MiB, or as much as fits. Does nothing if the file exists.
     */
    public synchronized void hold(long bytes) {
        if (bytes < BLOCK || disk.exists(file)) {
            return;
        }
        byte[] block = new byte[BLOCK];
        new Random().nextBytes(block); // random bytes, as a compressing file system would reserve no space for zeros
        try (FileChannel channel = disk.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (long written = 0; written + BLOCK <= bytes; written += BLOCK) {
                ByteBuffer left = ByteBuffer.wrap(block);
                while (left.hasRemaining()) {
                    channel.write(left);
                }
            }
        } catch (IOException e) {
            LOG.debug("{} could not be written completely", file, e);
        }
    }

    /** Deletes the file. Idempotent. */
    public synchronized void release() {
        try {
            disk.deleteIfExists(file);
        } catch (IOException e) {
            LOG.debug("{} could not be deleted", file, e);
        }
    }
}
