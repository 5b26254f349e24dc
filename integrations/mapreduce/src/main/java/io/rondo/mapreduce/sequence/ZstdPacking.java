package io.rondo.mapreduce.sequence;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.plan.compress.BlockSource;
import io.rondo.plan.compress.Compression;
import io.rondo.plan.compress.Compressions;
import java.io.IOException;
import java.util.List;
import org.apache.hadoop.io.DataOutputBuffer;

/** Packs with the engine's zstd. Hadoop's codec writes the same frames, but needs the library of an installation. */
final class ZstdPacking implements Packing {
    private final Compression zstd = Compressions.named("zstd").orElseThrow();
    private final DataOutputBuffer output = new DataOutputBuffer();

    @Override
    public DataOutputBuffer pack(DataOutputBuffer plain) throws IOException {
        try (OutputFile packing = zstd.compress(new Appending(output.reset()))) {
            packing.write(plain.getData(), 0, plain.getLength());
        }
        return output;
    }

    @Override
    public Bytes unpacked(byte[] packed, int offset, int length) throws IOException {
        FileSlice whole = new FileSlice("of this block", "", 0, length, length, List.of());
        BlockSource frames = zstd.blocks(new Part(packed, offset, length), whole);
        return new Bytes() {
            private boolean inFrame;

            @Override
            public int read(byte[] target, int at, int most) throws IOException {
                while (inFrame || frames.nextBlock() >= 0) {
                    int read = frames.read(target, at, most);
                    inFrame = read >= 0;
                    if (inFrame) {
                        return read;
                    }
                }
                return -1;
            }

            @Override
            public void close() throws IOException {
                frames.close();
            }
        };
    }

    @Override
    public void close() {}

    private record Appending(DataOutputBuffer buffer) implements OutputFile {
        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            buffer.write(source, offset, length);
        }

        @Override
        public void close() {}
    }

    @SuppressWarnings("ArrayRecordComponent") // it is never compared
    private record Part(byte[] bytes, int start, long length) implements InputFile {
        @Override
        public int read(long position, byte[] target, int offset, int most) {
            if (position >= length) {
                return -1;
            }
            int count = (int) Math.min(most, length - position);
            System.arraycopy(bytes, start + (int) position, target, offset, count);
            return count;
        }

        @Override
        public void close() {}
    }
}
