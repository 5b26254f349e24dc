package io.rondo.engine.recorded.reject;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The codecs of the shuffle of rejects, each for one thread. The general codec of records would do, but compiling it
 * delays the loops of the job's own steps.
 */
public final class RejectCodecs {
    private RejectCodecs() {}

    public static Codec<Object> places() {
        RowLocations places = new RowLocations();
        return new FunctionCodec<>("place of a reject", true, places::write, places::read);
    }

    public static Codec<Object> entries() {
        return new FunctionCodec<>("reject", false, Entries::write, Entries::read);
    }

    /** The file's name, a zero, and the numbers. None is negative, so their big-endian bytes sort as they do. */
    private static final class RowLocations {
        private static final int NUMBERS = 2 * Long.BYTES + Integer.BYTES;

        /** The last file, and its bytes up to the zero. */
        private String file = RowLocation.NO_FILE;

        private byte[] name = {0};

        void write(Object value, ByteOutput out) {
            RowLocation place = (RowLocation) value;
            if (!place.file().equals(file)) {
                remember(place.file());
            }
            out.write(name, 0, name.length);
            ByteBuffer numbers = ByteBuffer.allocate(NUMBERS)
                    .putLong(place.slice())
                    .putLong(place.position())
                    .putInt(place.tap());
            out.write(numbers.array(), 0, NUMBERS);
        }

        private void remember(String another) {
            ByteOutput bytes = new ByteOutput(another.length() + 1);
            Utf8.encode(another, bytes);
            bytes.writeByte(0);
            file = another;
            name = Arrays.copyOf(bytes.bytes, bytes.position);
        }

        Object read(ByteInput in) {
            int numbersAt = in.limit - NUMBERS;
            if (!Arrays.equals(in.bytes, in.position, numbersAt, name, 0, name.length)) {
                remember(Utf8.decode(in.bytes, in.position, numbersAt - 1 - in.position));
            }
            in.position = in.limit;
            ByteBuffer numbers = ByteBuffer.wrap(in.bytes, numbersAt, NUMBERS);
            return new RowLocation(file, numbers.getLong(), numbers.getLong(), numbers.getInt());
        }
    }

    /** The count, and for each entry its numbers, and each text after its length plus one; null has 0. */
    private static final class Entries {
        private static final int NUMBERS = 2 * Long.BYTES;

        static void write(Object value, ByteOutput out) {
            List<?> entries = (List<?>) value;
            out.writeLength(entries.size());
            ByteBuffer numbers = ByteBuffer.allocate(NUMBERS);
            for (Object each : entries) {
                Entry entry = (Entry) each;
                out.write(
                        numbers.putLong(0, entry.line())
                                .putLong(Long.BYTES, entry.rows())
                                .array(),
                        0,
                        NUMBERS);
                writeText(entry.text(), out);
                writeText(entry.column(), out);
                writeText(entry.reason(), out);
            }
        }

        private static void writeText(String text, ByteOutput out) {
            if (text == null) {
                out.writeLength(0);
            } else {
                byte[] bytes = encoded(text);
                out.writeLength(bytes.length + 1);
                out.write(bytes, 0, bytes.length);
            }
        }

        /** The JDK's encoder is quick from its first call, but makes a question mark of a byte that was not UTF-8. */
        private static byte[] encoded(String text) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            if (new String(bytes, StandardCharsets.UTF_8).equals(text)) {
                return bytes;
            }
            ByteOutput exact = new ByteOutput(bytes.length);
            Utf8.encode(text, exact);
            return Arrays.copyOf(exact.bytes, exact.position);
        }

        static Object read(ByteInput in) {
            Entry[] entries = new Entry[in.readLength()];
            ByteBuffer numbers = ByteBuffer.wrap(in.bytes);
            for (int i = 0; i < entries.length; i++) {
                long line = numbers.getLong(in.position);
                long rows = numbers.getLong(in.position + Long.BYTES);
                in.position += NUMBERS;
                entries[i] = new Entry(line, rows, text(in), text(in), text(in));
            }
            return Arrays.asList(entries);
        }

        private static String text(ByteInput in) {
            int length = in.readLength() - 1;
            if (length < 0) {
                return null;
            }
            in.position += length;
            return Utf8.decode(in.bytes, in.position - length, length);
        }
    }
}
