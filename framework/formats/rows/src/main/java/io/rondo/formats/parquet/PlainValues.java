package io.rondo.formats.parquet;

import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import org.apache.parquet.format.Type;

/** The encoding PLAIN, in which values lie one after the other, and BYTE_STREAM_SPLIT, which rearranges it. */
final class PlainValues {
    private PlainValues() {}

    static Values of(SchemaNode column, byte[] page, int at, int end) throws IOException {
        if (column.physical == Type.BOOLEAN) {
            return RunValues.packed(page, at, end, 1);
        } else if (column.physical == Type.BYTE_ARRAY) {
            return new Prefixed(page, at, end);
        }
        int width = width(column);
        int size = (end - at) / width;
        if (column.holdsBytes()) {
            return new Fixed(page, at, size, width);
        }
        return width == Long.BYTES ? new Longs(page, at, size) : new Ints(page, at, size);
    }

    /** The page has the first bytes of all values, then the second ones, and so on. */
    static Values ofStreams(SchemaNode column, byte[] page, int at, int end) throws IOException {
        int width = width(column);
        int size = (end - at) / width;
        if (size * width != end - at) {
            throw new IOException("its streams differ in length");
        }
        byte[] plain = new byte[end - at + Pages.SLACK];
        for (int stream = 0; stream < width; stream++) {
            spread(page, at + stream * size, size, plain, stream, width);
        }
        return of(column, plain, 0, end - at);
    }

    private static void spread(byte[] source, int at, int count, byte[] target, int to, int step) {
        for (int i = 0; i < count; i++) {
            target[to + i * step] = source[at + i];
        }
    }

    private static int width(SchemaNode column) throws IOException {
        if (column.width() <= 0) {
            throw new IOException("its values have no fixed length");
        }
        return column.width();
    }

    private static final class Longs extends Values {
        private final int at;
        private final int size;
        private final LongBuffer longs;

        Longs(byte[] page, int at, int size) {
            super(page);
            this.at = at;
            this.size = size;
            longs = ByteBuffer.wrap(page, at, size * Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asLongBuffer();
        }

        @Override
        void range(int index, int count, long[] out, int to) throws IOException {
            if (count > size - index) {
                throw tooFew();
            }
            longs.get(index, out, to, count);
        }

        @Override
        boolean pick(int[] picks, int from, int to, int shift, long[] out) throws IOException {
            if (picks[to - 1] + shift >= size) {
                throw tooFew();
            }
            byte[] page = bytes;
            int base = at + shift * Long.BYTES;
            for (int i = from; i < to; i++) {
                int pick = picks[i];
                out[pick] = ByteScan.word(page, base + pick * Long.BYTES);
            }
            return true;
        }
    }

    private static final class Ints extends Values {
        private final int at;
        private final int size;

        Ints(byte[] page, int at, int size) {
            super(page);
            this.at = at;
            this.size = size;
        }

        @Override
        void range(int index, int count, long[] out, int to) throws IOException {
            if (count > size - index) {
                throw tooFew();
            }
            byte[] page = bytes;
            int base = at + index * Integer.BYTES;
            for (int i = 0; i < count; i++) {
                out[to + i] = (int) ByteScan.word(page, base + i * Integer.BYTES);
            }
        }

        @Override
        boolean pick(int[] picks, int from, int to, int shift, long[] out) throws IOException {
            if (picks[to - 1] + shift >= size) {
                throw tooFew();
            }
            byte[] page = bytes;
            int base = at + shift * Integer.BYTES;
            for (int i = from; i < to; i++) {
                int pick = picks[i];
                out[pick] = (int) ByteScan.word(page, base + pick * Integer.BYTES);
            }
            return true;
        }
    }

    private static final class Fixed extends Values {
        private final int at;
        private final int size;
        private final int width;

        Fixed(byte[] page, int at, int size, int width) {
            super(page);
            this.at = at;
            this.size = size;
            this.width = width;
        }

        @Override
        void range(int index, int count, long[] out, int to) throws IOException {
            if (count > size - index) {
                throw tooFew();
            }
            for (int i = 0; i < count; i++) {
                out[to + i] = span(at + (index + i) * width, width);
            }
        }
    }

    /** Each value comes after its length, so all values before it are walked. */
    private static final class Prefixed extends Values {
        private final int end;
        private int at;
        private int next;

        Prefixed(byte[] page, int at, int end) {
            super(page);
            this.at = at;
            this.end = end;
        }

        @Override
        void range(int index, int count, long[] out, int to) throws IOException {
            byte[] page = bytes;
            int position = at;
            for (int i = next - index; i < count; i++) {
                int length = (int) ByteScan.word(page, position);
                position += Integer.BYTES;
                if (length < 0 || length > end - position) {
                    throw tooFew();
                }
                out[to + Math.max(i, 0)] = span(position, length);
                position += length;
            }
            at = position;
            next = index + count;
        }
    }
}
