package io.rondo.engine.executed.table;

import io.rondo.api.codec.ByteView;
import io.rondo.base.checksum.Crc32c;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A scratch file of chunks, each with its length and checksum. It is written once, and then read. For one thread. */
public final class ChunkFile implements Closeable {
    /** Takes chunks. The view is valid during the call. */
    public interface Visitor {
        void accept(ByteView chunk) throws Exception;
    }

    private static final int BUFFER = 32 << 10;

    private final Path file;
    private final DataOutputStream out;
    private int chunks;
    private long bytes;

    public ChunkFile(Path directory) throws IOException {
        this.file = Files.createTempFile(directory, "chunks-", "");
        this.out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER));
    }

    public void add(ByteView chunk) throws IOException {
        out.writeInt(chunk.length);
        out.writeInt(Crc32c.of(chunk.bytes, chunk.offset, chunk.length));
        out.write(chunk.bytes, chunk.offset, chunk.length);
        chunks++;
        bytes += chunk.length;
    }

    public long bytes() {
        return bytes;
    }

    /** Reads all chunks in their order. May be called again. */
    public void read(Visitor visitor) throws Exception {
        out.close();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER))) {
            for (int i = 0; i < chunks; i++) {
                int length = in.readInt();
                int checksum = in.readInt();
                ByteView chunk = new ByteView(in.readNBytes(Math.max(0, length)));
                if (chunk.length != length || Crc32c.of(chunk.bytes, chunk.offset, chunk.length) != checksum) {
                    throw new IOException("the scratch file " + file + " is damaged");
                }
                visitor.accept(chunk);
            }
        }
    }

    /** Deletes the file. Repeatable. */
    @Override
    public void close() throws IOException {
        try (out) {
            Files.deleteIfExists(file);
        }
    }
}
