package io.rondo.base.transfer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.function.Consumer;

/** The data of a read: a range of a file, memory, a stream, or blocks with their checksums. */
public sealed interface BulkSource {
    /** Opens the data for a reader in this process. Closing the stream closes the source. */
    InputStream open();

    /** {@code length} bytes of {@code file} from {@code offset}. The transfer closes the channel. */
    record FileRange(FileChannel file, long offset, long length) implements BulkSource, AutoCloseable {
        @Override
        public InputStream open() {
            return new FileRangeStream(this);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    record Memory(ByteBuffer bytes) implements BulkSource {
        @Override
        public InputStream open() {
            byte[] copy = new byte[bytes.remaining()];
            bytes.duplicate().get(copy);
            return new ByteArrayInputStream(copy);
        }
    }

    /**
     * All bytes of a stream. The transfer closes the stream. If the stream fails, the connection to the reader is
     * closed.
     */
    record Stream(InputStream bytes) implements BulkSource {
        @Override
        public InputStream open() {
            return bytes;
        }
    }

    /**
     * Bytes from memory, then whole blocks of a file, then bytes from memory. The kernel sends the blocks directly
     * from the file. They are not verified here, as their checksums are known; the receiver verifies them, and throws
     * {@link ChecksumMismatch} for a damaged block.
     *
     * @param offset position of the first block in the file
     * @param size of each block in bytes, at most 256 KiB
     * @param crcs the CRC32C of each block
     * @param failed gets the exception if the blocks could not be sent; it shows whether the file or the connection
     *     failed
     */
    record Blocks(
            ByteBuffer before,
            FileChannel file,
            long offset,
            int size,
            int[] crcs,
            ByteBuffer after,
            Consumer<IOException> failed)
            implements BulkSource, AutoCloseable {
        @Override
        public InputStream open() {
            return new BlocksStream(this);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
