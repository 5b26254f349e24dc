package io.rondo.compression.zstd;

import io.rondo.api.io.InputFile;
import io.rondo.plan.compress.CompressedBytes;
import java.io.IOException;

/** Finds the start and end of zstd frames (RFC 8878) from their headers, without decompressing them. */
final class FrameWalk {
    private static final int FRAME = 0xFD2FB528;
    private static final int SKIPPABLE = 0x184D2A50;
    private static final int MAX_BLOCK = 128 << 10;
    /**
     * If the first frame is longer than this, the file counts as having one frame only; reading on would take too long.
     */
    private static final long SEARCH_LIMIT = 64L << 20;

    private final CompressedBytes in;
    private final long fileLength;

    FrameWalk(String uri, InputFile file) {
        in = new CompressedBytes(uri, file, 0);
        fileLength = file.length();
    }

    boolean manyFrames() throws IOException {
        long first = afterSkippable(0);
        long end = end(first, first + SEARCH_LIMIT);
        return end > 0 && end < fileLength;
    }

    /** The position of the first frame with data at or after {@code position}, or the end of the file. */
    long afterSkippable(long position) throws IOException {
        long at = position;
        in.seek(at);
        while (in.require(8) && (in.peekInt(0) & ~0xf) == SKIPPABLE) {
            at += 8 + (in.peekInt(4) & 0xffffffffL);
            in.seek(at);
        }
        if (at > fileLength) {
            throw in.corrupt("it ends inside a skippable frame; it was cut short");
        }
        return at;
    }

    /**
     * The end of the frame that starts at {@code position}. Returns -1 if none starts there, or if neither another
     * frame nor the end of the file follows it.
     */
    long end(long position) throws IOException {
        return end(position, Long.MAX_VALUE);
    }

    private long end(long position, long limit) throws IOException {
        in.seek(position);
        if (!in.require(5) || in.peekInt(0) != FRAME) {
            return -1;
        }
        int descriptor = in.peek(4);
        if ((descriptor & 8) != 0) {
            return -1;
        }
        long at = position + 5 + headerRest(descriptor);
        boolean last = false;
        while (!last) {
            in.seek(at);
            if (at > limit || !in.require(3)) {
                return -1;
            }
            int header = in.peekInt16(0) | in.peek(2) << 16;
            int type = header >> 1 & 3;
            int size = header >> 3;
            if (type == 3 || size > MAX_BLOCK) {
                return -1;
            }
            at += 3 + (type == 1 ? 1 : size);
            last = (header & 1) != 0;
        }
        at += (descriptor & 4) != 0 ? 4 : 0;
        return at == fileLength || at < fileLength && frameBegins(at) ? at : -1;
    }

    private static int headerRest(int descriptor) {
        boolean single = (descriptor & 0x20) != 0;
        int dictionary = new int[] {0, 1, 2, 4}[descriptor & 3];
        int contentSize = new int[] {single ? 1 : 0, 2, 4, 8}[descriptor >> 6];
        return (single ? 0 : 1) + dictionary + contentSize;
    }

    private boolean frameBegins(long at) throws IOException {
        in.seek(at);
        return in.require(4) && (in.peekInt(0) == FRAME || (in.peekInt(0) & ~0xf) == SKIPPABLE);
    }

    /** The first frame that starts in the range, or -1. */
    long first(long from, long to) throws IOException {
        for (long at = from; at < to; at++) {
            in.seek(at);
            if (!in.require(4)) {
                return -1;
            }
            if (in.peekInt(0) == FRAME && end(at) >= 0) {
                return at;
            }
        }
        return -1;
    }
}
