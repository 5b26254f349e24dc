package io.rondo.compression.zstd;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.compress.BlockSource;
import io.rondo.plan.compress.CompressedBytes;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the frames of a zstd file. A slice that is not the whole file starts at its first frame: a position from which
 * block headers lead to another frame or to the end of the file. Each frame is checked in this way again before it is
 * read. So if a slice misses a damaged frame, the slice before it reports the damage. A slice that is the whole file is
 * read as one block, whatever number of frames it has.
 */
final class ZstdBlocks implements BlockSource {
    private final CompressedBytes in;
    private final FrameWalk walk;
    private final boolean whole;
    /** Position of the next frame or of skippable frames before it; -1 if there is none. */
    private long next;

    private InputStream frame;

    ZstdBlocks(InputFile file, FileSlice slice) throws IOException {
        in = new CompressedBytes(slice.uri(), file, 0);
        walk = new FrameWalk(slice.uri(), file);
        whole = slice.length() >= slice.fileLength();
        next = slice.start() == 0 ? 0 : walk.first(slice.start(), slice.start() + slice.length());
        if (in.atEnd()) {
            throw in.corrupt("it is empty");
        }
    }

    @Override
    public long nextBlock() throws IOException {
        close();
        if (next < 0) {
            return -1;
        }
        long start = whole ? 0 : walk.afterSkippable(next);
        in.seek(start);
        if (in.atEnd()) {
            next = -1;
            return -1;
        }
        long end = whole ? Long.MAX_VALUE : walk.end(start);
        if (end < 0) {
            throw in.corrupt("no whole zstd frame begins there");
        }
        next = whole ? -1 : end;
        frame = new ZstdStream(in.stream(end));
        return start;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            return frame.read(target, offset, length);
        } catch (com.github.luben.zstd.ZstdIOException e) {
            if (e.getErrorCode() == com.github.luben.zstd.Zstd.errFrameParameterWindowTooLarge()) {
                throw in.corrupt(
                        "it needs more than the 128 MiB of memory that a task has for this"
                                + " (unpack it with zstd -d --long=31, and compress it with --long=27 at most)",
                        e);
            }
            throw in.corrupt("the data is damaged or cut short (" + e.getMessage() + ")", e);
        }
    }

    @Override
    public long position() {
        return in.position();
    }

    @Override
    public void close() throws IOException {
        if (frame != null) {
            frame.close();
            frame = null;
        }
    }
}
