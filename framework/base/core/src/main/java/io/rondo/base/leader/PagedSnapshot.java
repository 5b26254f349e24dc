package io.rondo.base.leader;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The format of both leaders' snapshots: {@code magic int32, feature level int32, (length int32, page)*, -1 int32,
 * CRC-32C of everything before int32}. It is written and read one page at a time. Pages of the clients'
 * sessions come first, and have {@link #OF_SESSIONS} set in their length. An export has none.
 */
public final class PagedSnapshot implements SnapshotContent {
    /** Older formats never begin with this number, but with a length below 256 MiB or a small tag. */
    private static final int MAGIC = 0x526f5370;

    private static final int END = -1;
    private static final int OF_SESSIONS = 1 << 30;

    private final SnapshotPages sessions;
    private final SnapshotPages pages;
    private final int level;
    private int checksum;

    /** @param level the feature level of the pages */
    public PagedSnapshot(SnapshotPages pages, int level) {
        this(none -> {}, pages, level);
    }

    PagedSnapshot(SnapshotPages sessions, SnapshotPages pages, int level) {
        this.sessions = sessions;
        this.pages = pages;
        this.level = level;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        CRC32C sum = new CRC32C();
        DataOutputStream data = new DataOutputStream(new CheckedOutputStream(new BufferedOutputStream(out), sum));
        data.writeInt(MAGIC);
        data.writeInt(level);
        try {
            sessions.writeTo(page -> write(data, OF_SESSIONS, page));
            pages.writeTo(page -> write(data, 0, page));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        data.writeInt(END);
        checksum = (int) sum.getValue();
        data.writeInt(checksum);
        data.flush();
    }

    private static void write(DataOutputStream data, int flags, byte[] page) {
        if (page.length > SnapshotPages.MAX_BYTES) {
            throw new RondoException(
                    ErrorKind.INTERNAL,
                    "page-too-large",
                    "A page of a snapshot has " + page.length + " bytes and could not be read again.");
        }
        try {
            data.writeInt(flags | page.length);
            data.write(page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void check(InputStream stored) throws IOException {
        Reader reader = new Reader(stored, skipped -> {});
        reader.skipRest();
        if (reader.checksum != checksum) {
            throw new IOException("The stored snapshot differs from the one that was written.");
        }
    }

    /** Reads a stored snapshot to its end. Throws IOException if it is damaged, incomplete or not a snapshot. */
    public static void requireWhole(InputStream stored) throws IOException {
        new Reader(stored, skipped -> {}).skipRest();
    }

    /** Restores a core from a snapshot in this format or in the one before. */
    public static void restore(Core<?, ?, ?> core, InputStream stored) throws IOException {
        restore(core, skipped -> {}, stored);
    }

    /** @param sessions takes the pages of the clients' sessions */
    static void restore(Core<?, ?, ?> core, Consumer<byte[]> sessions, InputStream stored) throws IOException {
        byte[] magic = stored.readNBytes(Integer.BYTES);
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(magic), stored);
        if (magic.length < Integer.BYTES || ByteBuffer.wrap(magic).getInt() != MAGIC) {
            core.restoreUnpaged(whole.readAllBytes());
            return;
        }
        Reader reader = new Reader(whole, sessions);
        core.restore(reader);
        reader.skipRest(); // to check the checksum at the end
    }

    /**
     * Returns the pages one at a time. {@code next} throws UncheckedIOException if the snapshot is damaged or
     * incomplete.
     */
    private static final class Reader implements Iterator<byte[]> {
        private final CRC32C sum = new CRC32C();
        private final DataInputStream data;
        private int nextLength;
        /** Set when the end has been read. */
        private int checksum;

        Reader(InputStream in, Consumer<byte[]> sessions) throws IOException {
            data = new DataInputStream(new CheckedInputStream(in, sum));
            if (data.readInt() != MAGIC) {
                throw new IOException("This is not a snapshot.");
            }
            FeatureLevels.SUPPORTED.require("This snapshot", data.readInt());
            int length = data.readInt();
            while (length >= OF_SESSIONS && length - OF_SESSIONS <= SnapshotPages.MAX_BYTES) {
                sessions.accept(readPage(length - OF_SESSIONS));
                length = data.readInt();
            }
            expect(length);
        }

        private byte[] readPage(int length) throws IOException {
            byte[] page = data.readNBytes(length);
            if (page.length < length) {
                throw new EOFException("The snapshot is cut short.");
            }
            return page;
        }

        private void expect(int length) throws IOException {
            nextLength = length;
            if (nextLength == END) {
                int expected = (int) sum.getValue();
                checksum = data.readInt();
                if (checksum != expected) {
                    throw new IOException("The snapshot is damaged: its checksum is wrong.");
                }
            } else if (nextLength < 0 || nextLength > SnapshotPages.MAX_BYTES) {
                throw new IOException("The snapshot is damaged: it has a page of " + nextLength + " bytes.");
            }
        }

        void skipRest() throws IOException {
            try {
                while (hasNext()) {
                    next();
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }

        @Override
        public boolean hasNext() {
            return nextLength != END;
        }

        @Override
        public byte[] next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            try {
                byte[] page = readPage(nextLength);
                expect(data.readInt());
                return page;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
