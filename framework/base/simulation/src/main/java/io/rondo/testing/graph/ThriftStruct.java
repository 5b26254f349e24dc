package io.rondo.testing.graph;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** A struct in Thrift's compact protocol. */
final class ThriftStruct {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** @param value an Integer, a Long, a String, bytes, a struct, or a list of these or of Booleans; null for none */
    ThriftStruct with(int id, Object value) {
        if (value != null) {
            out.write(typeOf(value));
            write(id);
            write(value);
        }
        return this;
    }

    byte[] bytes() {
        return Arrays.copyOf(out.toByteArray(), out.size() + 1);
    }

    private static int typeOf(Object value) {
        if (value instanceof Number) {
            return value instanceof Integer ? 5 : 6;
        } else if (value instanceof String || value instanceof byte[]) {
            return 8;
        }
        return value instanceof Boolean ? 1 : value instanceof List ? 9 : 12;
    }

    private void write(Object value) {
        if (value instanceof Boolean flag) {
            out.write(flag ? 1 : 2);
        } else if (value instanceof Number number) {
            writeUnsigned((number.longValue() << 1) ^ (number.longValue() >> 63));
        } else if (value instanceof String text) {
            write(text.getBytes(StandardCharsets.UTF_8));
        } else if (value instanceof byte[] bytes) {
            writeUnsigned(bytes.length);
            out.writeBytes(bytes);
        } else if (value instanceof List<?> list) {
            out.write(0xF0 | typeOf(list.isEmpty() ? this : list.get(0)));
            writeUnsigned(list.size());
            list.forEach(this::write);
        } else {
            out.writeBytes(((ThriftStruct) value).bytes());
        }
    }

    private void writeUnsigned(long value) {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }
}
