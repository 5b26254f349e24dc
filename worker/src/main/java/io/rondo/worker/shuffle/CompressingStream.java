package io.rondo.worker.shuffle;

import io.rondo.engine.executed.segment.RefilledStream;
import java.io.IOException;
import java.io.InputStream;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;

/** Compresses a stream into {@link CompressedBlocks}, one block at a time. */
final class CompressingStream extends RefilledStream {
    private final InputStream raw;
    private final LZ4Compressor compressor = LZ4Factory.fastestJavaInstance().fastCompressor();
    private final byte[] content = new byte[CompressedBlocks.MAX_RAW];
    private final byte[] block =
            new byte[CompressedBlocks.HEADER_BYTES + compressor.maxCompressedLength(CompressedBlocks.MAX_RAW)];
    private boolean ended;

    CompressingStream(InputStream raw) {
        this.raw = raw;
    }

    @Override
    protected boolean refill() throws IOException {
        if (ended) {
            return false;
        }
        int length = raw.readNBytes(content, 0, content.length);
        ended = length == 0;
        int stored = ended ? 0 : compressor.compress(content, 0, length, block, CompressedBlocks.HEADER_BYTES);
        if (stored >= length) {
            System.arraycopy(content, 0, block, CompressedBlocks.HEADER_BYTES, length);
            stored = length;
        }
        CompressedBlocks.seal(block, length, stored);
        refilled(block, 0, CompressedBlocks.HEADER_BYTES + stored);
        return true;
    }

    @Override
    public void close() throws IOException {
        raw.close();
    }
}
