package io.rondo.compression.bzip2;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.plan.compress.BlockSource;
import io.rondo.plan.compress.CompressedOutputFile;
import io.rondo.plan.compress.Compression;
import java.io.IOException;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;

/** The bzip2 format. It is slow, but its files can always be split. */
public final class Bzip2 implements Compression {
    @Override
    public String name() {
        return "bzip2";
    }

    @Override
    public String suffix() {
        return ".bz2";
    }

    @Override
    public boolean splittable(InputFile file) {
        return true;
    }

    @Override
    public BlockSource blocks(InputFile file, FileSlice slice) throws IOException {
        return new Bzip2Blocks(file, slice);
    }

    @Override
    public OutputFile compress(OutputFile file) throws IOException {
        return new CompressedOutputFile(file, BZip2CompressorOutputStream::new);
    }
}
