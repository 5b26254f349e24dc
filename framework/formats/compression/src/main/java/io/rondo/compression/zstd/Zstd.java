package io.rondo.compression.zstd;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.plan.compress.BlockSource;
import io.rondo.plan.compress.Compression;
import java.io.IOException;

/**
 * The zstd format. Files with several frames can be split; files that are written here have several.
 *
 * <p>It uses zstd-jni, the reference implementation, which reads windows of up to 128 MiB. The pure Java aircompressor
 * stops at 8 MiB in the versions that run on Java 17.
 */
public final class Zstd implements Compression {
    @Override
    public String name() {
        return "zstd";
    }

    @Override
    public String suffix() {
        return ".zst";
    }

    @Override
    public boolean splittable(InputFile file) throws IOException {
        return new FrameWalk("", file).manyFrames();
    }

    @Override
    public BlockSource blocks(InputFile file, FileSlice slice) throws IOException {
        return new ZstdBlocks(file, slice);
    }

    @Override
    public OutputFile compress(OutputFile file) throws IOException {
        return new FramedZstd(file);
    }
}
