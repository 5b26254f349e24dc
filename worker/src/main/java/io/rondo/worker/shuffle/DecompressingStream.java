package io.rondo.worker.shuffle;

import io.rondo.engine.executed.segment.RefilledStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/**
 * Decompresses {@link CompressedBlocks}. Throws an IOException if they are damaged. It holds one block in memory,
 * compressed and decompressed, whatever lengths the blocks claim. The decompressor is in plain Java with checked
 * indices, since the bytes come from another host.
 */
final class DecompressingStream extends RefilledStream {
    private final InputStream compressed;
    private final LZ4SafeDecompressor decompressor = LZ4Factory.safeInstance().safeDecompressor();
    private final byte[] block = new byte[CompressedBlocks.HEADER_BYTES + CompressedBlocks.MAX_RAW];
    private final byte[] content = new byte[CompressedBlocks.MAX_RAW];
    private boolean ended;

    DecompressingStream(InputStream compressed) {
        this.compressed = compressed;
    }

    @Override
    protected boolean refill() throws IOException {
        if (ended) {
            return false;
        }
        readWhole(0, CompressedBlocks.HEADER_BYTES);
        int raw = CompressedBlocks.raw(block);
        int stored = CompressedBlocks.stored(block);
        readWhole(CompressedBlocks.HEADER_BYTES, stored);
        CompressedBlocks.check(block);
        if (raw == 0) {
            ended = true;
            if (compressed.read() >= 0) {
                throw new IOException("damaged block: something follows the end");
            }
            return false;
        }
        decompress(raw, stored);
        refilled(content, 0, raw);
        return true;
    }

    private void decompress(int raw, int stored) throws IOException {
        if (stored == raw) {
            System.arraycopy(block, CompressedBlocks.HEADER_BYTES, content, 0, raw);
            return;
        }
        int length;
        try {
            length = decompressor.decompress(block, CompressedBlocks.HEADER_BYTES, stored, content, 0, raw);
        } catch (LZ4Exception e) {
            throw new IOException("damaged block: " + e.getMessage(), e);
        }
        if (length != raw) {
            throw new IOException("damaged block: " + length + " bytes instead of " + raw);
        }
    }

    private void readWhole(int offset, int length) throws IOException {
        if (compressed.readNBytes(block, offset, length) < length) {
            throw new EOFException("damaged block: it ends too early");
        }
    }

    @Override
    public void close() throws IOException {
        compressed.close();
    }
}
