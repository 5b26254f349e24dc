package io.rondo.engine.data.codec;

import io.rondo.api.codec.ByteView;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The codec of types that are encoded as plain bytes up to the end of the input. */
record BytesCodec<T>(String name, boolean mayBeNull, BiConsumer<T, ByteOutput> writer, Function<ByteInput, T> reader)
        implements Codec<T> {
    /** Encodes null: 16 random bytes that are not valid UTF-8. */
    private static final byte[] NULL = {
        -1, 0x6b, -62, 0x11, -34, 0x7a, -105, 0x03, -76, 0x5c, -23, 0x48, -111, 0x2e, -8, -2
    };

    /** The largest size of a value, in bytes. Larger data belongs in files. */
    private static final int MAX_BYTES = 1 << 30;

    static final BytesCodec<String> STRING = new BytesCodec<>("string", false, Utf8::encode, in -> {
        String text = Utf8.decode(in.bytes, in.position, in.remaining());
        in.position = in.limit;
        return text;
    });
    static final BytesCodec<byte[]> BYTES =
            new BytesCodec<>("bytes", false, (bytes, out) -> out.write(bytes, 0, bytes.length), in -> {
                byte[] bytes = Arrays.copyOfRange(in.bytes, in.position, in.limit);
                in.position = in.limit;
                return bytes;
            });
    static final BytesCodec<ByteView> VIEW =
            new BytesCodec<>("view", false, (view, out) -> out.write(view.bytes, view.offset, view.length), in -> {
                ByteView view = new ByteView().set(in.bytes, in.position, in.remaining());
                in.position = in.limit;
                return view;
            });

    /** This codec for values that may be null. */
    BytesCodec<T> nullable() {
        return new BytesCodec<>(name, true, writer, reader);
    }

    @Override
    public void write(T value, ByteOutput out) {
        if (value == null && mayBeNull) {
            out.write(NULL, 0, NULL.length);
            return;
        }
        int before = out.position;
        writer.accept(value, out);
        requireSize(out.position - (long) before, name);
    }

    /** Throws IllegalArgumentException if a key, value or component is too large. */
    static void requireSize(long bytes, String what) {
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the " + what + " has " + bytes
                            + " bytes, and a key, a value or a component has 1 GiB at most. Put it into a file, and emit its name.");
        }
    }

    @Override
    public T read(ByteInput in) {
        if (mayBeNull
                && in.remaining() == NULL.length
                && Arrays.equals(in.bytes, in.position, in.limit, NULL, 0, NULL.length)) {
            in.position = in.limit;
            return null;
        }
        return reader.apply(in);
    }

    @Override
    public boolean ordered() {
        return true;
    }

    @Override
    public boolean plain() {
        return true;
    }
}
