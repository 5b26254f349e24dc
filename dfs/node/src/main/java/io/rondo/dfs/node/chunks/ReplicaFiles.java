package io.rondo.dfs.node.chunks;

import io.rondo.base.checksum.Crc32c;
import io.rondo.base.disk.DiskOperations;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.protocol.PeerProtocol;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All files that a node has of one chunk, whole or damaged. Each read takes the first file that has the bytes intact. */
record ReplicaFiles(ChunkId id, List<Path> files, DiskOperations disk) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFiles.class);

    Optional<ByteBuffer> range(long offset, int length) {
        return first(file -> ChunkFile.read(file, id, ChunkFile.open(file, id), offset, length));
    }

    Optional<ByteBuffer> tail() {
        return first(file -> {
            long body = ChunkFile.open(file, id).length();
            return ChunkFile.read(file, body, Math.toIntExact(file.size() - body));
        });
    }

    Optional<ByteBuffer> block(PeerProtocol.Salvage.Block wanted) {
        return first(file -> {
            ByteBuffer bytes = ChunkFile.read(file, wanted.offset(), Math.min(wanted.length(), ChunkFile.BLOCK));
            if (Crc32c.of(bytes.duplicate()) != wanted.crc()) {
                throw new IOException("the block at byte " + wanted.offset() + " is damaged");
            }
            return bytes;
        });
    }

    private Optional<ByteBuffer> first(Volume.Reading<ByteBuffer> reading) {
        for (Path path : files) {
            try (FileChannel file = disk.open(path, StandardOpenOption.READ)) {
                return Optional.of(reading.from(file));
            } catch (IOException e) {
                LOG.debug("{} lacks the requested bytes: {}", path, e.toString());
            }
        }
        return Optional.empty();
    }
}
