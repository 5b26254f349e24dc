package io.rondo.api.compress;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.Readable;
import io.rondo.api.io.Writable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Finds compressions by their name or by a file's.
 *
 * @deprecated see {@link io.rondo.api.compress}
 */
@Deprecated
public final class Compressions {
    private Compressions() {}

    /** The allowed names for outputs. */
    public static List<String> names() {
        return io.rondo.plan.compress.Compressions.names();
    }

    /** Empty for {@code none}. Throws IllegalArgumentException for an unknown name. */
    public static Optional<Compression> named(String name) {
        return io.rondo.plan.compress.Compressions.named(name).map(found -> new BuiltIn(name));
    }

    /** By the suffix {@code .gz}, {@code .bz2} or {@code .zst}. */
    public static Optional<Compression> ofFile(String uri) {
        return named(
                uri.endsWith(".gz") ? "gzip" : uri.endsWith(".bz2") ? "bzip2" : uri.endsWith(".zst") ? "zstd" : "none");
    }

    /** A {@link DecompressedSlice} if the file's name says that it is compressed, else the file itself. */
    public static Readable open(Readable file, FileSlice slice) throws IOException {
        Optional<Compression> found = ofFile(slice.uri());
        return found.isEmpty() ? file : new DecompressedSlice(found.get().name(), file, slice);
    }

    private record BuiltIn(String name) implements Compression {
        private io.rondo.plan.compress.Compression engine() {
            return io.rondo.plan.compress.Compressions.named(name).orElseThrow();
        }

        @Override
        public String suffix() {
            return engine().suffix();
        }

        @Override
        public boolean splittable(Readable file) throws IOException {
            return engine().splittable(file);
        }

        @Override
        public BlockSource blocks(Readable file, FileSlice slice) throws IOException {
            return new Blocks(engine().blocks(file, slice));
        }

        @Override
        public Writable compress(Writable file) throws IOException {
            return new CompressedWritable(engine().compress(file));
        }
    }

    private static final class Blocks implements BlockSource {
        private final io.rondo.plan.compress.BlockSource blocks;

        private Blocks(io.rondo.plan.compress.BlockSource blocks) {
            this.blocks = blocks;
        }

        @Override
        public long nextBlock() throws IOException {
            return blocks.nextBlock();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return blocks.read(target, offset, length);
        }

        @Override
        public long position() {
            return blocks.position();
        }

        @Override
        public void close() throws IOException {
            blocks.close();
        }
    }
}
