package io.rondo.dfs.node.chunks;

import io.rondo.base.disk.DiskOperations;
import io.rondo.dfs.model.ChunkId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The damaged replicas of a volume. They do not count as replicas, so no node relies on them. But their intact blocks
 * are still served and used for repairs, and they stay until the node has a whole replica or the chunk is deleted.
 */
final class Quarantine {
    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

    private final DiskOperations disk;

    /** The second directory takes a replica whose name is taken in the first. */
    private final List<Path> directories;

    Quarantine(Path directory, DiskOperations disk) {
        this.disk = disk;
        this.directories = List.of(directory, directory.resolve("expiring"));
    }

    void add(Path replica) throws IOException {
        Path first = directories.get(0);
        Path directory = disk.exists(first.resolve(replica.getFileName())) ? directories.get(1) : first;
        if (!disk.isDirectory(directory)) {
            disk.makeDirectoriesDurably(directory);
        }
        disk.rename(replica, directory.resolve(replica.getFileName()));
    }

    List<Path> files(ChunkId id) {
        return directories.stream()
                .map(directory -> directory.resolve(ChunkPaths.of(id)))
                .filter(disk::exists)
                .toList();
    }

    /** The chunks, as far as they can be listed. */
    List<ChunkId> chunks() {
        List<ChunkId> found = new ArrayList<>();
        for (Path directory : directories) {
            try {
                if (disk.isDirectory(directory)) {
                    disk.list(directory).forEach(file -> ChunkPaths.parse(file).ifPresent(found::add));
                }
            } catch (IOException e) {
                LOG.debug("{} could not be listed", directory, e);
            }
        }
        return found;
    }

    void delete(ChunkId id) {
        for (Path file : files(id)) {
            try {
                disk.delete(file);
            } catch (IOException e) {
                LOG.warn("The damaged file {} cannot be deleted: {}", file, e.toString());
            }
        }
    }
}
