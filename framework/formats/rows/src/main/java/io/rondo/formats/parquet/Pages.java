package io.rondo.formats.parquet;

import static io.rondo.formats.parquet.ThriftReader.END;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.InputFile;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.format.RecordLimit;
import java.io.EOFException;
import java.io.IOException;
import java.util.zip.CRC32;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageType;

/**
 * Walks the pages of a column's chunks, one at a time, so that row groups may be larger than the heap. A page is
 * decompressed only if its {@link #body} is asked for. Damage is an IOException whose message is a clause.
 */
final class Pages {
    /** The bytes after a body that may be read, so that decoders can take whole words up to its end. */
    static final int SLACK = 2 * Long.BYTES;

    /** Old writers left the header of the dictionary out of a chunk's size (PARQUET-816). */
    private static final int UNCOUNTED_BYTES = 100;

    private static final int READ_AHEAD = 1 << 18;
    private static final int USUAL_HEADER_BYTES = 64;

    /** The header of the current page. */
    PageType type;

    int values;
    Encoding encoding;

    /** The length of the {@link #body}. */
    int length;

    /** Of version 1, whose levels say how long they are. */
    Encoding definitionEncoding;

    Encoding repetitionEncoding;

    /** Of version 2. A {@link #body} has its repetition levels and then its definition levels after the values. */
    int repetitionBytes;

    int definitionBytes;
    int nulls;
    int rows;

    private int storedLength;
    private boolean compressed;
    private boolean hasChecksum;
    private int checksum;

    private final RecordLimit limit = RecordLimit.current();
    private final int maxBytes = limit.blockBytes();
    private final InputFile file;
    private Footer.Chunk chunk;
    private long valuesLeft;
    private long chunkEnd;

    /** Where the next header begins in the file. The current page's body ends there. */
    private long position;

    /** Holds the file's bytes from {@code windowStart} up to {@code windowEnd}. */
    private byte[] window = {};

    private long windowStart;
    private long windowEnd;

    Pages(InputFile file) {
        this.file = file;
    }

    /** Goes to before the first page of a chunk. */
    void open(Footer.Chunk next) {
        chunk = next;
        valuesLeft = next.values;
        position = next.start;
        chunkEnd = range(next, file).end();
    }

    /** All that may be read for a chunk. */
    static ByteRange range(Footer.Chunk chunk, InputFile file) {
        return new ByteRange(chunk.start, Math.min(chunk.start + chunk.bytes + UNCOUNTED_BYTES, file.length()));
    }

    /** Goes on to the next dictionary, or page with values. Returns false after the last value. */
    boolean next() throws IOException {
        if (chunk.encrypted) {
            throw new BadValue("the values are encrypted");
        }
        while (valuesLeft > 0) {
            readHeader();
            if (storedLength < 0 || length < 0 || storedLength > Math.min(chunk.bytes, chunkEnd - position)) {
                throw new IOException("it is longer than its column");
            }
            position += storedLength;
            if (type == PageType.INDEX_PAGE) {
                continue;
            } else if (type == null || encoding == null) {
                throw new IOException("its type or its encoding is unknown");
            } else if (values < 0 || type != PageType.DICTIONARY_PAGE && values > valuesLeft) {
                throw new IOException("its number of values does not fit its column's");
            } else if (type == PageType.DICTIONARY_PAGE) {
                return true;
            } else if (values > 0) {
                valuesLeft -= values;
                return true;
            }
        }
        return false;
    }

    /** A header does not say how long it is, and its statistics can make it long. */
    private void readHeader() throws IOException {
        for (long wanted = USUAL_HEADER_BYTES; ; wanted = 2 * (windowEnd - position)) {
            int at = fetch(position, (int) Math.max(0, Math.min(wanted, chunkEnd - position)));
            var in = new ThriftReader(window, at, (int) (windowEnd - windowStart));
            try {
                readHeader(in);
                position += in.position() - at;
                return;
            } catch (EOFException e) {
                if (windowEnd >= chunkEnd || wanted > Integer.MAX_VALUE / 2) {
                    throw e;
                }
            }
        }
    }

    /** Reads a PageHeader of parquet.thrift. */
    private void readHeader(ThriftReader in) throws IOException {
        type = null;
        encoding = null;
        values = -1;
        length = -1;
        storedLength = -1;
        repetitionBytes = 0;
        definitionBytes = 0;
        compressed = true;
        hasChecksum = false;
        for (int id = in.field(0); id != END; id = in.field(id)) {
            switch (id) {
                case 1 -> type = PageType.findByValue(in.integer());
                case 2 -> length = in.integer();
                case 3 -> storedLength = in.integer();
                case 4 -> {
                    hasChecksum = true;
                    checksum = in.integer();
                }
                case 5, 7 -> readVersion1(in, id == 5);
                case 8 -> readVersion2(in);
                default -> in.skip();
            }
        }
        length = compressed ? length : storedLength;
    }

    /** The header of a dictionary has only the first two fields in common with that of data. */
    private void readVersion1(ThriftReader in, boolean data) throws IOException {
        for (int id = in.field(0); id != END; id = in.field(id)) {
            switch (data || id <= 2 ? id : 0) {
                case 1 -> values = in.integer();
                case 2 -> encoding = Encoding.findByValue(in.integer());
                case 3 -> definitionEncoding = Encoding.findByValue(in.integer());
                case 4 -> repetitionEncoding = Encoding.findByValue(in.integer());
                default -> in.skip();
            }
        }
    }

    private void readVersion2(ThriftReader in) throws IOException {
        for (int id = in.field(0); id != END; id = in.field(id)) {
            switch (id) {
                case 1 -> values = in.integer();
                case 2 -> nulls = in.integer();
                case 3 -> rows = in.integer();
                case 4 -> encoding = Encoding.findByValue(in.integer());
                case 5 -> definitionBytes = in.integer();
                case 6 -> repetitionBytes = in.integer();
                case 7 -> compressed = in.bool();
                default -> in.skip();
            }
        }
    }

    /**
     * The page's decompressed bytes, and {@link #SLACK} more.
     *
     * @param spare is used if it is large enough
     */
    byte[] body(byte[] spare) throws IOException {
        requireRoom(storedLength);
        int at = fetch(position - storedLength, storedLength);
        if (hasChecksum) {
            CRC32 actual = new CRC32();
            actual.update(window, at, storedLength);
            if ((int) actual.getValue() != checksum) {
                throw new IOException("its checksum is wrong");
            }
        }
        int levels = repetitionBytes + definitionBytes; // which are not compressed
        if ((repetitionBytes | definitionBytes | levels) < 0 || levels > Math.min(length, storedLength)) {
            throw new IOException("its levels are longer than it is");
        }
        var codec = compressed ? CompressionCodec.findByValue(chunk.codec) : CompressionCodec.UNCOMPRESSED;
        var stored = new CompressedPage(codec, window, at + levels, storedLength - levels, length - levels);
        stored.check();
        requireRoom(length);
        byte[] body = withRoom(spare, length);
        stored.decompress(body);
        System.arraycopy(window, at, body, valuesEnd(), levels);
        if (window.length > maxBytes / 8) { // its room is needed for the values
            window = new byte[0];
            windowEnd = windowStart;
        }
        return body;
    }

    private void requireRoom(int bytes) {
        if (bytes > maxBytes) {
            throw new BadValue(limit.exceededBy("the page with the value"));
        }
    }

    /** Where the values end in the {@link #body}. */
    int valuesEnd() {
        return length - repetitionBytes - definitionBytes;
    }

    /** Brings bytes of the file into the window, and returns where they begin in it. */
    private int fetch(long start, int count) throws IOException {
        if (start < windowStart || start + count > windowEnd) {
            int kept = start >= windowStart && start < windowEnd ? (int) (windowEnd - start) : 0;
            int wanted = (int) Math.max(
                    count, Math.min(Math.max(READ_AHEAD, (long) count + USUAL_HEADER_BYTES), chunkEnd - start));
            byte[] target = withRoom(window, wanted);
            if (kept > 0) {
                System.arraycopy(window, (int) (start - windowStart), target, 0, kept);
            }
            window = target;
            windowStart = start;
            windowEnd = start + kept + read(file, start + kept, window, kept, wanted - kept);
            if (start + count > windowEnd) {
                throw new IOException("it lies beyond the end of the file");
            }
        }
        return (int) (start - windowStart);
    }

    /** The array, or a new one if it lacks the length and slack. That has more, as a column's pages differ a little. */
    private static byte[] withRoom(byte[] old, int length) {
        int needed = Math.addExact(length, SLACK);
        return old.length >= needed ? old : new byte[old.length == 0 ? needed : Math.max(needed, needed + needed / 8)];
    }

    /** Reads {@code length} bytes, or fewer at the end of the file, and returns how many. */
    static int read(InputFile file, long position, byte[] target, int offset, int length) throws IOException {
        int done = 0;
        while (done < length) {
            int read = file.read(position + done, target, offset + done, length - done);
            if (read < 0) {
                break;
            }
            done += read;
        }
        return done;
    }

    /** The failure of a column one of whose pages could not be read or decoded. */
    static BadValue damaged(Exception cause, String path) {
        return cause instanceof BadValue bad
                ? bad.in(path)
                : new BadValue("a page is damaged (" + cause.getMessage() + ")", cause).in(path);
    }
}
