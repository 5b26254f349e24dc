package io.rondo.formats.file;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import java.io.IOException;

/** Reports the failures of a reader as {@link WatchedFile} tells them apart. A file of no bytes has no records. */
public final class CheckedReader<K, V> implements RecordReader<K, V> {
    /** Opens the reader of a format. Closing the file that it is given does nothing. */
    public interface Opener<K, V> {
        SliceReader<K, V> open(InputFile file, FileSlice slice) throws IOException;
    }

    private final WatchedFile watched;
    private final InputFile file;
    private final FileSlice slice;
    private final Opener<K, V> opener;
    private SliceReader<K, V> reader;

    /** @param format the format's name in messages */
    public CheckedReader(String format, InputFile file, FileSlice slice, Opener<K, V> opener) {
        this.watched = new WatchedFile(format, file, slice);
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
                reader = opener.open(watched, slice);
            }
            if (reader.next()) {
                return true;
            }
        } catch (IOException | RuntimeException | StackOverflowError e) { // a file may nest without end
            watched.throwStorageFailure();
            throw watched.unreadable(e, reader == null ? null : reader.place());
        }
        watched.throwStorageFailure();
        return false;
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
}
