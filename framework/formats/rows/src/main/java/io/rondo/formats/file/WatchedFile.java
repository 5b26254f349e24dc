package io.rondo.formats.file;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.util.List;

/**
 * Tells bad data, which is the user's error, from a failure of the storage, which another attempt may not meet.
 * Libraries throw the same exceptions for both, so this class watches the reads. Closing it does nothing.
 */
public final class WatchedFile implements InputFile {
    private final String format;
    private final InputFile file;
    private final FileSlice slice;
    private Exception storageFailure;

    /** @param format the format's name in messages */
    public WatchedFile(String format, InputFile file, FileSlice slice) {
        this.format = format;
        this.file = file;
        this.slice = slice;
    }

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
    public void willRead(List<ByteRange> ranges) {
        file.willRead(ranges);
    }

    /** Throws what a read has thrown, if one has. A library may have taken it for the end of the file. */
    public void throwStorageFailure() throws IOException {
        if (storageFailure instanceof IOException checked) {
            throw checked;
        } else if (storageFailure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
    }

    /**
     * Words a failure as one of the data.
     *
     * @param place such as "row 7"; null if the file could not be opened
     */
    public UnreadableInput unreadable(Throwable failure, String place) {
        String problem = "it is damaged or in another format ("
                + failure.toString().lines().findFirst().orElse("") + ")";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnreadableInput known && UnreadableInput.namesFile(known)) {
                return known;
            } else if (cause instanceof BadValue || cause instanceof UnreadableInput) {
                problem = cause.getMessage();
                break;
            }
        }
        var unreadable = new UnreadableInput("The file " + slice.uri() + " cannot be read as " + format
                + (place == null ? "" : " at " + place) + ": " + problem + ".");
        unreadable.initCause(failure);
        return unreadable;
    }

    @Override
    public void close() {}
}
