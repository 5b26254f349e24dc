package io.rondo.base.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes a record or a sealed interface as a message. */
abstract class MessageSerializer implements FieldSerializer {
    /** No message of Rondo is nested as deeply. */
    private static final int MAX_DEPTH = 64;

    /** Each nested message has a buffer of its own, and most are short. */
    private static final int BUFFER_BYTES = 192;

    private final String name;

    MessageSerializer(String name) {
        this.name = name;
    }

    final String name() {
        return name;
    }

    abstract void writeFields(CodedOutputStream out, Object message, int depth) throws IOException;

    abstract Object decodeFields(CodedInputStream in, int depth) throws IOException;

    final Object decode(CodedInputStream in, int depth) throws IOException {
        requireDepth(depth);
        return decodeFields(in, depth);
    }

    private void requireDepth(int depth) {
        if (depth > MAX_DEPTH) {
            throw new WireException(name + " is nested too deep");
        }
    }

    final byte[] encode(Object message, int depth) {
        requireDepth(depth);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(0); // a short message is written in one piece
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);
        try {
            writeFields(out, message, depth);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e); // not possible, as the bytes stay in memory
        }
        return bytes.toByteArray();
    }

    @Override
    public final void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
        out.writeByteArray(field, encode(value, depth + 1));
    }

    @Override
    public final Object read(CodedInputStream in, int depth) throws IOException {
        int length = in.readRawVarint32();
        if (length < 0) {
            throw new WireException(name + " of negative length");
        }
        int before = in.pushLimit(length);
        Object value = decode(in, depth + 1);
        if (in.getBytesUntilLimit() != 0) {
            throw new WireException(name + " ends early");
        }
        in.popLimit(before);
        return value;
    }

    @Override
    public final int wireType() {
        return WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }
}
