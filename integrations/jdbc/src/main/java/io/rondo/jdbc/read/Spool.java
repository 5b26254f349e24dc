package io.rondo.jdbc.read;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** Rows of raw values in a temporary file, first written and then read. The file has no name, so it cannot be left. */
final class Spool implements Closeable {
    private static final int NULL = 0;
    private static final int TEXT = 1;
    private static final int BYTES = 2;
    private static final int LONG = 3;
    private static final int DOUBLE = 4;

    private final FileChannel file = FileChannel.open(
            Files.createTempFile("rondo-rows", null),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    private final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
    private DataInputStream in;
    private long rows;

    Spool() throws IOException {}

    void add(Object[] row) throws IOException {
        for (Object value : row) {
            if (value instanceof String text) {
                write(TEXT, text.getBytes(StandardCharsets.UTF_8));
            } else if (value instanceof byte[] bytes) {
                write(BYTES, bytes);
            } else if (value instanceof Long number) {
                out.write(LONG);
                out.writeLong(number);
            } else if (value instanceof Double number) {
                out.write(DOUBLE);
                out.writeDouble(number);
            } else {
                out.write(NULL);
            }
        }
        rows++;
    }

    private void write(int kind, byte[] bytes) throws IOException {
        out.write(kind);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** Fills in the next row, if there is one. */
    boolean next(Object[] row) throws IOException {
        if (in == null) {
            out.flush();
            in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0))));
        }
        if (rows == 0) {
            return false;
        }
        for (int i = 0; i < row.length; i++) {
            row[i] = switch (in.readByte()) {
                case TEXT -> new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
                case BYTES -> in.readNBytes(in.readInt());
                case LONG -> (Object) in.readLong();
                case DOUBLE -> (Object) in.readDouble();
                default -> null;
            };
        }
        rows--;
        return true;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
