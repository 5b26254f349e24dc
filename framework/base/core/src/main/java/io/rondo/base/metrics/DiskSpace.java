package io.rondo.base.metrics;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The space on the disk of a daemon's directory.
 *
 * @param reserveBytes the free space below which the daemon stops writing
 */
public record DiskSpace(Path directory, long reserveBytes) implements Monitored {
    @Override
    public void read(Readings out) throws IOException {
        FileStore disk = Files.getFileStore(directory);
        Readings here = out.with("directory", directory.toString());
        here.gauge("rondo_disk_size_bytes", "Size of the disk.", disk.getTotalSpace());
        here.gauge("rondo_disk_free_bytes", "Space that the daemon can use.", disk.getUsableSpace());
        here.gauge("rondo_disk_reserve_bytes", "Free space below which the daemon stops writing.", reserveBytes);
    }
}
