package io.rondo.formats.file;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;

/**
 * Tells bad data, which is the user's error, from a failure of the storage, which another attempt may not meet.
 * Libraries throw the same exceptions for both, so this reader watches the file itself. A file of no bytes has no
 * records.
 */
public final class CheckedReader<K, V> implements RecordReader<K, V> {
    /** Opens the reader of a format. Closing the file that it is given does nothing. */
    public interface Opener<K, V> {
        SliceReader<K, V> open(InputFile file, FileSlice slice) throws IOException;
    }

    private final String format;
    private final InputFile file;
    private final FileSlice slice;
    private final Opener<K, V> opener;
    private SliceReader<K, V> reader;
    private Exception storageFailure;

    /** @param format the format's name in messages */
    public CheckedReader(String format, InputFile file, FileSlice slice, Opener<K, V> opener) {
        this.format = format;
        this.file = file;
        this.slice = slice;
        this.opener = opener;
    }

    @Override
    public boolean next() throws IOException {
        try {
            if (reader == null) {
                if (slice.fileLength() == 0) {
                    return false;
                }
                reader = opener.open(new WatchedFile(), slice);
            }
            if (reader.next()) {
                return true;
            }
        } catch (IOException | RuntimeException | StackOverflowError e) { // a file may nest without end
            throwStorageFailure();
            throw unreadable(e);
        }
        throwStorageFailure(); // a library may have taken it for the end of the file
        return false;
    }

    private void throwStorageFailure() throws IOException {
        if (storageFailure instanceof IOException checked) {
            throw checked;
        } else if (storageFailure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
    }

    private UnreadableInput unreadable(Throwable failure) {
        String problem = "it is damaged or in another format ("
                + failure.toString().lines().findFirst().orElse("") + ")";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnreadableInput known && known.getMessage().contains(slice.uri())) {
                return known;
            } else if (cause instanceof BadValue || cause instanceof UnreadableInput) {
                problem = cause.getMessage();
                break;
            }
        }
        var unreadable = new UnreadableInput("The file " + slice.uri() + " cannot be read as " + format
                + (reader == null ? "" : " at " + reader.place()) + ": " + problem + ".");
        unreadable.initCause(failure);
        return unreadable;
    }

    @Override
    public K key() {
        return reader.key();
    }

    @Override
    public V value() {
        return reader.value();
    }

    @Override
    public long offset() {
        return reader == null ? slice.start() : reader.offset();
    }

    @Override
    public void close() throws IOException {
        try (file) {
            if (reader != null) {
                reader.close();
            }
        }
    }

    private final class WatchedFile implements InputFile {
        @Override
        public long length() {
            return slice.fileLength();
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            if (position < 0) {
                throw new BadValue("it is damaged: it refers to byte " + position);
            }
            try {
                return file.read(position, target, offset, length);
            } catch (IOException | RuntimeException e) {
                storageFailure = e;
                throw e;
            }
        }

        @Override
        public void close() {}
    }
}
