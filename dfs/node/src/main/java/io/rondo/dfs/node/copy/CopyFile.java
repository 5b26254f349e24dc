package io.rondo.dfs.node.copy;

import io.rondo.base.checksum.Crc32c;
import io.rondo.base.disk.DiskOperations;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.protocol.CopySegment;
import io.rondo.dfs.protocol.PeerProtocol;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The file of a copy of the namespace: {@code (length int32, CRC-32C int32, segment)*}. The copy ends before the first
 * segment that is cut short or damaged, and is whole up to the last mark before that.
 */
record CopyFile(Path path, DiskOperations disk) {
    private static final Wire<CopySegment> SEGMENT = Wire.of(CopySegment.class);
    private static final int HEADER = 2 * Integer.BYTES;
    private static final int MAX_SEGMENT = 16 * CopySegment.FULL_BYTES;

    /**
     * Appends a segment, and returns the file's new size.
     *
     * @param size what the file must have; 0 creates it
     */
    long append(long size, CopySegment segment, boolean force) throws IOException {
        byte[] bytes = SEGMENT.encode(segment);
        ByteBuffer frame = ByteBuffer.allocate(HEADER + bytes.length)
                .putInt(bytes.length)
                .putInt(Crc32c.of(bytes, 0, bytes.length))
                .put(bytes)
                .flip();
        try (FileChannel file = size == 0
                ? disk.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)
                : disk.open(path, StandardOpenOption.WRITE)) {
            while (frame.hasRemaining()) {
                file.write(frame, size + frame.position());
            }
            if (force) {
                file.force(false);
            }
        }
        return size + frame.limit();
    }

    PeerProtocol.CopyPage read(long offset) throws IOException {
        List<CopySegment> segments = new ArrayList<>();
        long next = offset;
        try (FileChannel file = disk.open(path, StandardOpenOption.READ)) {
            long size = file.size();
            while (next - offset < CopySegment.FULL_BYTES && next + HEADER <= size) {
                ByteBuffer header = ChunkFile.read(file, next, HEADER);
                int length = header.getInt();
                if (length <= 0 || length > Math.min(MAX_SEGMENT, size - next - HEADER)) {
                    break;
                }
                byte[] bytes = ChunkFile.read(file, next + HEADER, length).array();
                if (Crc32c.of(bytes, 0, length) != header.getInt()) {
                    break;
                }
                segments.add(SEGMENT.decode(bytes));
                next += HEADER + length;
            }
        }
        return new PeerProtocol.CopyPage(segments, next);
    }

    /** Reads the whole file. Returns null if its checkpoint is not whole. */
    CopySegment.Mark lastMark() throws IOException {
        CopySegment.Mark last = null;
        for (PeerProtocol.CopyPage page = read(0); !page.segments().isEmpty(); page = read(page.next())) {
            for (CopySegment segment : page.segments()) {
                last = segment.mark() == null ? last : segment.mark();
            }
        }
        return last;
    }
}
