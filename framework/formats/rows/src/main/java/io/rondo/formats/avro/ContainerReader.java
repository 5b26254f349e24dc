package io.rondo.formats.avro;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.FileStreams;
import io.rondo.formats.file.JulianTimes;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.compress.SequenceFileAdvice;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.file.SeekableInput;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.Decoder;

/** Reads the blocks of a container file whose preceding sync marker begins in a slice, as Hadoop does. */
abstract class ContainerReader implements Closeable {
    private final Schema schema;
    private final AvroBlocks blocks;

    /** The slice's blocks begin before this position. */
    private final long end;

    private long block;
    private long rows;
    private long rowInBlock = -1;

    ContainerReader(InputFile file, FileSlice slice) throws IOException {
        end = Math.min(file.length(), slice.start() + slice.length() + DataFileConstants.SYNC_SIZE);
        if (!Arrays.equals(DataFileConstants.MAGIC, FileStreams.bytes(file, 0, DataFileConstants.MAGIC.length))) {
            throw new BadValue(
                    SequenceFileAdvice.about(file).orElse("it does not begin as an Avro container file does"));
        }
        try (var header = new DataFileReader<>(new Seekable(file), new NoRows())) {
            schema = header.getSchema();
            JulianTimes.of(header::getMetaString, JulianTimes.Kind.INSTANT)
                    .ifPresent(julian -> ValueReaders.markJulian(schema, julian, new HashSet<>()));
            byte[] marker = markerBefore(file, header.previousSync());
            if (!Arrays.equals(marker, markerBefore(file, file.length()))) {
                throw new BadValue("it was cut short, or is still being written");
            }
            if (slice.start() > header.previousSync() - DataFileConstants.SYNC_SIZE) {
                header.sync(slice.start());
            }
            block = header.previousSync();
            String codec = header.getMetaString(DataFileConstants.CODEC);
            blocks = new AvroBlocks(
                    file, block, Objects.requireNonNullElse(codec, DataFileConstants.NULL_CODEC), marker);
        }
    }

    private static byte[] markerBefore(InputFile file, long position) throws IOException {
        return FileStreams.bytes(file, position - DataFileConstants.SYNC_SIZE, DataFileConstants.SYNC_SIZE);
    }

    /** Decodes the next record, which becomes the current one. */
    abstract void decode(Decoder in) throws IOException;

    final Schema schema() {
        return schema;
    }

    final AvroBlocks blocks() {
        return blocks;
    }

    final long rowInBlock() {
        return rowInBlock;
    }

    /** Decodes the next record. Returns false if the slice has no more. */
    public final boolean next() throws IOException {
        if (rowInBlock + 1 < rows) {
            rowInBlock++;
        } else if (!nextBlock()) {
            return false;
        }
        decode(blocks.decoder());
        if (rowInBlock + 1 == rows) {
            requireEndOfBlock();
        }
        return true;
    }

    private boolean nextBlock() throws IOException {
        while (blocks.position() < end) {
            block = blocks.position();
            rowInBlock = 0;
            rows = blocks.next();
            if (rows > 0) {
                return true;
            }
            requireEndOfBlock();
        }
        return false;
    }

    /** No checksum covers a block's count. */
    private void requireEndOfBlock() throws IOException {
        if (blocks.remaining() > 0) {
            throw new BadValue("the block is damaged: it has more rows than it says");
        }
    }

    /** Where the current block begins. */
    public final long offset() {
        return block;
    }

    public final String place() {
        return place(block, rowInBlock);
    }

    static String place(long block, long rowInBlock) {
        return "row " + (rowInBlock + 1) + " of the block at byte " + block;
    }

    @Override
    public final void close() {}

    /** The library only reads the header, and finds the slice's first block. */
    private static final class NoRows implements DatumReader<Object> {
        @Override
        public void setSchema(Schema schema) {}

        @Override
        public Object read(Object reuse, Decoder in) {
            throw new UnsupportedOperationException();
        }
    }

    private static final class Seekable implements SeekableInput {
        private final InputFile file;
        private InputStream in;
        private long position;

        Seekable(InputFile file) {
            this.file = file;
            seek(0);
        }

        @Override
        public void seek(long target) {
            position = target;
            in = FileStreams.range(file, target, file.length());
        }

        @Override
        public long tell() {
            return position;
        }

        @Override
        public long length() {
            return file.length();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int read = in.read(target, offset, length);
            position += Math.max(0, read);
            return read;
        }

        @Override
        public void close() {}
    }
}
