package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.compress.DecompressedSlice;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Tells each slice of a file of lines or texts whether that is recoded. Its first slice then reads all of it, and the others nothing. */
final class SliceCharset {
    private SliceCharset() {}

    /**
     * The file's character set, unless that is UTF-8.
     *
     * @param text the file, or its slice's decompressed bytes
     * @param head the first of these if the slice begins the file
     */
    static Optional<Charset> recoded(InputFile text, FileSlice slice, Optional<Charset> named, byte[] head)
            throws IOException {
        boolean compressed = text instanceof DecompressedSlice;
        byte[] mark = slice.start() == 0 ? head : compressed ? new byte[0] : markOf(text);
        Charset charset = TextCharset.of(slice.uri(), named, mark);
        if (charset.equals(StandardCharsets.UTF_8)) {
            return Optional.empty();
        } else if (compressed && named.isEmpty() && slice.length() < slice.fileLength()) {
            throw TextCharset.refusal(
                    slice.uri(),
                    "it is text in " + charset + ", which the other tasks that share this compressed file cannot see."
                            + " Give -D rondo.csv=charset=" + charset);
        }
        return Optional.of(charset);
    }

    private static byte[] markOf(InputFile file) throws IOException {
        byte[] mark = new byte[TextCharset.MARK_BYTES];
        int length = 0;
        for (int read = 0; read >= 0 && length < mark.length; length += Math.max(0, read)) {
            read = file.read(length, mark, length, mark.length - length);
        }
        return Arrays.copyOf(mark, length);
    }
}
