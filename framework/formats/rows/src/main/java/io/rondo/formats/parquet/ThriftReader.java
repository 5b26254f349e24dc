package io.rondo.formats.parquet;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads Thrift's compact protocol, in which footers and page headers are written. The library makes objects of all
 * fields, which for a large footer takes longer than a query. A struct is read as
 * {@code for (int id = in.field(0); id != END; id = in.field(id))}, with one call that reads or skips each field.
 */
final class ThriftReader {
    static final int END = Integer.MIN_VALUE;

    private static final int TRUE = 1;
    private static final int FALSE = 2;
    private static final int BYTE = 3;
    private static final int I16 = 4;
    private static final int I32 = 5;
    private static final int I64 = 6;
    private static final int DOUBLE = 7;
    private static final int BINARY = 8;
    private static final int LIST = 9;
    private static final int SET = 10;
    private static final int MAP = 11;
    private static final int STRUCT = 12;
    private static final int UUID = 13;

    /** A list's header has its size in four bits, unless they are all set. */
    private static final int LONG_LIST = 15;

    private final byte[] bytes;
    private final int end;
    private int at;

    /** The type of the field, or of the list's elements, that comes next. */
    private int type;

    ThriftReader(byte[] bytes, int at, int end) {
        this.bytes = bytes;
        this.at = at;
        this.end = end;
    }

    int position() {
        return at;
    }

    /** The id of the field after {@code previous}, or {@link #END}. */
    int field(int previous) throws IOException {
        int header = nextByte();
        if (header == 0) {
            return END;
        }
        type = header & 15;
        return header >>> 4 != 0 ? previous + (header >>> 4) : (short) signed();
    }

    long number() throws IOException {
        if (type < I16 || type > I64) {
            throw new IOException("a number is missing");
        }
        return signed();
    }

    int integer() throws IOException {
        return Math.toIntExact(number());
    }

    boolean bool() {
        return type == TRUE;
    }

    byte[] binary() throws IOException {
        int length = size();
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    String string() throws IOException {
        return new String(binary(), StandardCharsets.UTF_8);
    }

    /** Begins a list, and returns the number of its elements. */
    int list() throws IOException {
        int header = nextByte();
        type = header & 15;
        return header >>> 4 == LONG_LIST ? size() : header >>> 4;
    }

    /** Skips a union, and returns the id of its field. */
    int choice() throws IOException {
        int chosen = field(0);
        for (int id = chosen; id != END; id = field(id)) {
            skip();
        }
        return chosen;
    }

    void skip() throws IOException {
        switch (type) {
            case TRUE, FALSE -> {}
            case BYTE -> advance(1);
            case I16, I32, I64 -> unsigned();
            case DOUBLE -> advance(Double.BYTES);
            case UUID -> advance(2 * Long.BYTES);
            case BINARY -> advance(size());
            case STRUCT -> choice();
            case LIST, SET -> {
                int size = list();
                for (int element = type; size > 0; size--) {
                    skipElement(element);
                }
            }
            case MAP -> {
                int size = size();
                for (int types = size == 0 ? 0 : nextByte(); size > 0; size--) {
                    skipElement(types >>> 4);
                    skipElement(types & 15);
                }
            }
            default -> throw new IOException("a field has the unknown type " + type);
        }
    }

    /** A boolean takes a byte of its own only in a collection. */
    private void skipElement(int element) throws IOException {
        type = element == TRUE || element == FALSE ? BYTE : element;
        skip();
    }

    private void advance(int count) throws IOException {
        if (count > end - at) {
            throw cutShort();
        }
        at += count;
    }

    /** A number of bytes, or of elements that take a byte at least. */
    private int size() throws IOException {
        long size = unsigned();
        if (size < 0 || size > end - at) {
            throw cutShort();
        }
        return (int) size;
    }

    /** A number in zigzag form, whose lowest bit is its sign. */
    long signed() throws IOException {
        long zigzag = unsigned();
        return zigzag >>> 1 ^ -(zigzag & 1);
    }

    /** A number in groups of seven bits, the lowest first. */
    long unsigned() throws IOException {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            int next = nextByte();
            value |= (long) (next & 0x7F) << shift;
            if (next < 0x80) {
                return value;
            }
        }
    }

    private int nextByte() throws IOException {
        if (at >= end) {
            throw cutShort();
        }
        return bytes[at++] & 0xFF;
    }

    private static EOFException cutShort() {
        return new EOFException("it ends too early");
    }
}
