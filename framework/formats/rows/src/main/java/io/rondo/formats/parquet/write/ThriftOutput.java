package io.rondo.formats.parquet.write;

import io.rondo.plan.bytes.ByteOutput;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Writes one structure in Thrift's compact protocol, which Parquet uses for all but the values. Fields must come in
 * the order of their numbers, at most 15 apart.
 */
final class ThriftOutput {
    /** Stands for the number of a field where an element of a list is written. */
    static final int ELEMENT = 0;

    static final int BOOL = 1;
    static final int I32 = 5;
    static final int I64 = 6;
    static final int BINARY = 8;
    static final int STRUCT = 12;

    private static final int STOP = 0;
    private static final int TRUE = 1;
    private static final int FALSE = 2;
    private static final int I8 = 3;
    private static final int LIST = 9;
    /** In the four bits of a list's size: the size follows. */
    private static final int LONG_LIST = 15;

    private final ByteOutput out = new ByteOutput(64);
    private final Deque<Integer> outerFields = new ArrayDeque<>();
    private int lastField;

    ThriftOutput bool(int field, boolean value) {
        out.writeByte((field == ELEMENT ? 0 : step(field)) | (value ? TRUE : FALSE));
        return this;
    }

    ThriftOutput i8(int field, int value) {
        header(field, I8);
        out.writeByte(value);
        return this;
    }

    ThriftOutput i32(int field, int value) {
        header(field, I32);
        return zigzag(value);
    }

    ThriftOutput i64(int field, long value) {
        header(field, I64);
        return zigzag(value);
    }

    ThriftOutput binary(int field, byte[] value) {
        header(field, BINARY);
        out.writeLength(value.length);
        out.write(value, 0, value.length);
        return this;
    }

    ThriftOutput text(int field, String value) {
        return binary(field, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Begins a list, whose elements must follow. */
    ThriftOutput list(int field, int elementType, int size) {
        header(field, LIST);
        out.writeByte(Math.min(size, LONG_LIST) << 4 | elementType);
        if (size >= LONG_LIST) {
            out.writeLength(size);
        }
        return this;
    }

    /** Begins an inner structure or union. */
    ThriftOutput begin(int field) {
        header(field, STRUCT);
        outerFields.push(lastField);
        lastField = 0;
        return this;
    }

    ThriftOutput end() {
        out.writeByte(STOP);
        lastField = outerFields.pop();
        return this;
    }

    /** Adds an inner structure that another instance has {@linkplain #finish finished}. */
    ThriftOutput struct(int field, byte[] finished) {
        header(field, STRUCT);
        out.write(finished, 0, finished.length);
        return this;
    }

    byte[] finish() {
        out.writeByte(STOP);
        return Arrays.copyOf(out.bytes, out.position);
    }

    private void header(int field, int type) {
        if (field != ELEMENT) {
            out.writeByte(step(field) | type);
        }
    }

    /** The upper half of a field's header, which is the distance from the field before. */
    private int step(int field) {
        int distance = field - lastField;
        lastField = field;
        return distance << 4;
    }

    private ThriftOutput zigzag(long value) {
        long rest = value << 1 ^ value >> 63;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            out.writeByte((int) rest | 0x80);
        }
        out.writeByte((int) rest);
        return this;
    }
}
