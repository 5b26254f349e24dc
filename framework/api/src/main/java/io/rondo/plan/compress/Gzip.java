package io.rondo.plan.compress;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import java.io.IOException;

/** The gzip format, implemented with the JDK. */
final class Gzip implements Compression {
    @Override
    public String name() {
        return "gzip";
    }

    @Override
    public String suffix() {
        return ".gz";
    }

    @Override
    public boolean splittable(InputFile file) throws IOException {
        return GzipBlocks.blockwise("", file);
    }

    @Override
    public BlockSource blocks(InputFile file, FileSlice slice) throws IOException {
        return new GzipBlocks(file, slice);
    }

    @Override
    public OutputFile compress(OutputFile file) throws IOException {
        return new GzipOutput(file);
    }
}
