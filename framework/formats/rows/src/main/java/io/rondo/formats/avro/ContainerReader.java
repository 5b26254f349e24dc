package io.rondo.formats.avro;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.FileStreams;
import io.rondo.formats.row.BadValue;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.file.SeekableInput;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.Decoder;

/** Reads the blocks of a container file whose preceding sync marker begins in a slice, as Hadoop does. */
abstract class ContainerReader implements Closeable {
    private final InputFile file;
    private final long end;
    private final DataFileReader<Object> container;
    private long block;
    private long rowInBlock = -1;

    ContainerReader(InputFile file, FileSlice slice) throws IOException {
        this.file = file;
        end = slice.start() + slice.length();
        if (!Arrays.equals(DataFileConstants.MAGIC, FileStreams.bytes(file, 0, DataFileConstants.MAGIC.length))) {
            throw new BadValue("it does not begin as an Avro container file does");
        }
        container = new DataFileReader<>(new Seekable(file), new DatumReader<>() {
            @Override
            public void setSchema(Schema schema) {}

            @Override
            public Object read(Object reuse, Decoder in) throws IOException {
                decode(in);
                requireCountedRows((BinaryDecoder) in);
                return reuse;
            }
        });
        // The library takes a block that was cut short for the end of the file.
        if (!Arrays.equals(markerBefore(container.previousSync()), markerBefore(file.length()))) {
            throw new BadValue("it was cut short, or is still being written");
        }
        if (slice.start() > container.previousSync() - DataFileConstants.SYNC_SIZE) {
            container.sync(slice.start());
        }
        block = container.previousSync();
    }

    /** No checksum covers a block's count, and the library checks it only when it goes on to the next block. */
    private void requireCountedRows(BinaryDecoder in) throws IOException {
        if (rowInBlock + 1 == container.getBlockCount() && !in.isEnd()) {
            throw new BadValue("the block is damaged: it has more rows than it says");
        }
    }

    private byte[] markerBefore(long position) throws IOException {
        return FileStreams.bytes(file, position - DataFileConstants.SYNC_SIZE, DataFileConstants.SYNC_SIZE);
    }

    /** Decodes the next record, which becomes the current one. */
    abstract void decode(Decoder in) throws IOException;

    final Schema schema() {
        return container.getSchema();
    }

    final long rowInBlock() {
        return rowInBlock;
    }

    /** Decodes the next record. Returns false if the slice has no more. */
    public final boolean next() throws IOException {
        while (!container.pastSync(end)) {
            rowInBlock = container.previousSync() == block ? rowInBlock + 1 : 0;
            block = container.previousSync();
            if (container.hasNext()) {
                container.next(null);
                return true;
            }
            // The library also stops at a block of no rows, and at one whose length is wrong.
            if (FileStreams.bytes(file, block, 1)[0] != 0) {
                throw new BadValue("the block is damaged");
            }
            boolean unused = container.hasNext(); // throws if the block has rows after all
            container.sync(block);
        }
        return false;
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
    public final void close() throws IOException {
        container.close();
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
