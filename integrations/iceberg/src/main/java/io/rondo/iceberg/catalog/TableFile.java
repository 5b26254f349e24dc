package io.rondo.iceberg.catalog;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.io.SeekableInputStream;

/** A file as Iceberg's library reads and writes it: metadata, manifests and deletion vectors. */
record TableFile(StorageIo files, String location, long length) implements InputFile, OutputFile {
    static final long UNKNOWN_LENGTH = -1;
    private static final int BUFFER = 64 << 10;

    @Override
    public long getLength() {
        return length > 0 ? length : stat().orElseThrow(this::missing).length();
    }

    @Override
    public boolean exists() {
        return stat().isPresent();
    }

    private Optional<Storage.Entry> stat() {
        try {
            return files.stat(location);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private NotFoundException missing() {
        return new NotFoundException("The table's file %s is missing.", location);
    }

    /**
     * The library repeats a read of metadata twenty times after any exception but {@link NotFoundException}. Storages
     * have tried for long enough, so their failures become its cause.
     */
    @Override
    public SeekableInputStream newStream() {
        try {
            return new Reading(files.open(location));
        } catch (NoSuchFileException e) {
            throw missing();
        } catch (AccessDeniedException e) {
            throw new NotFoundException(
                    new ConnectorRefusal("The table's file " + location + " may not be read."), "denied");
        } catch (RondoException | IOException e) {
            throw new NotFoundException(e, "%s", e.getMessage());
        }
    }

    @Override
    public PositionOutputStream create() {
        try {
            return new Writing(this, files.create(location));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public PositionOutputStream createOrOverwrite() {
        if (!(files.storage(location) instanceof BucketStorage) && exists()) {
            files.deleteFile(location);
        }
        return create();
    }

    @Override
    public InputFile toInputFile() {
        return this;
    }

    @Override
    public String toString() {
        return location;
    }

    private static final class Reading extends SeekableInputStream {
        private final io.rondo.api.io.InputFile file;
        private final byte[] buffer = new byte[BUFFER];
        private long bufferStart;
        private int buffered;
        private long position;

        Reading(io.rondo.api.io.InputFile file) {
            this.file = file;
        }

        /** Returns false at the end of the file. */
        private boolean fill() throws IOException {
            if (position < bufferStart || position >= bufferStart + buffered) {
                buffered = 0;
                bufferStart = position;
                buffered = Math.max(0, file.read(position, buffer, 0, buffer.length));
            }
            return buffered > 0;
        }

        @Override
        public int read() throws IOException {
            return fill() ? Byte.toUnsignedInt(buffer[(int) (position++ - bufferStart)]) : -1;
        }

        @Override
        public int read(byte[] target, int offset, int wanted) throws IOException {
            if (wanted == 0 || !fill()) {
                return wanted == 0 ? 0 : -1;
            }
            int from = (int) (position - bufferStart);
            int count = Math.min(wanted, buffered - from);
            System.arraycopy(buffer, from, target, offset, count);
            position += count;
            return count;
        }

        @Override
        public long getPos() {
            return position;
        }

        @Override
        public void seek(long other) {
            position = other;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** It closes well only if the storage then has the whole file, so that nothing comes to name a missing one. */
    private static final class Writing extends PositionOutputStream {
        private final TableFile target;
        private final io.rondo.api.io.OutputFile file;
        private final OutputStream buffer;
        private long position;
        private boolean failed;
        private boolean closed;

        Writing(TableFile target, io.rondo.api.io.OutputFile file) {
            this.target = target;
            this.file = file;
            this.buffer = new BufferedOutputStream(new Unbuffered(), BUFFER);
        }

        @Override
        public void write(int value) throws IOException {
            buffer.write(value);
            position++;
        }

        @Override
        public void write(byte[] source, int offset, int count) throws IOException {
            buffer.write(source, offset, count);
            position += count;
        }

        @Override
        public long getPos() {
            return position;
        }

        @Override
        public void close() throws IOException {
            if (!closed) {
                closed = true;
                try (file) {
                    if (failed) {
                        throw new IOException("the file is incomplete, since a write has failed");
                    }
                    buffer.flush();
                }
                if (target.stat().filter(stored -> stored.length() == position).isEmpty()) {
                    throw new IOException("The storage has accepted " + target + ", but does not have it whole.");
                }
            }
        }

        private final class Unbuffered extends OutputStream {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int count) throws IOException {
                failed = true;
                file.write(source, offset, count);
                failed = false;
            }
        }
    }
}
