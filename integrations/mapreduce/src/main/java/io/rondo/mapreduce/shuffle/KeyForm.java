package io.rondo.mapreduce.shuffle;

import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.hadoop.io.BooleanWritable;
import org.apache.hadoop.io.ByteWritable;
import org.apache.hadoop.io.BytesWritable;
import org.apache.hadoop.io.DoubleWritable;
import org.apache.hadoop.io.FloatWritable;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.RawComparator;
import org.apache.hadoop.io.ShortWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.VIntWritable;
import org.apache.hadoop.io.VLongWritable;
import org.apache.hadoop.io.WritableComparator;
import org.apache.hadoop.io.WritableUtils;
import org.apache.hadoop.mapred.JobConf;

/**
 * How a job's keys travel. Hadoop's own types in their natural order are turned into bytes that sort by themselves, and
 * back, so that no comparator is called.
 */
enum KeyForm {
    /** Without the length in front. */
    TEXT {
        @Override
        void pack(ByteOutput key, int start) {
            dropFirst(WritableUtils.decodeVIntSize(key.bytes[start]), key, start);
        }

        @Override
        void unpack(byte[] bytes, int offset, int length, ByteOutput out) {
            Serialized.writeVLong(length, out);
            out.write(bytes, offset, length);
        }
    },
    /** Without the length in front. */
    BYTES {
        @Override
        void pack(ByteOutput key, int start) {
            dropFirst(Integer.BYTES, key, start);
        }

        @Override
        void unpack(byte[] bytes, int offset, int length, ByteOutput out) {
            Serialized.writeInt(length, out);
            out.write(bytes, offset, length);
        }
    },
    /** With the sign flipped. */
    INTEGER {
        @Override
        void pack(ByteOutput key, int start) {
            key.bytes[start] ^= SIGN;
        }

        @Override
        void unpack(byte[] bytes, int offset, int length, ByteOutput out) {
            out.write(bytes, offset, length);
            out.bytes[out.position - length] ^= SIGN;
        }
    },
    /** As a long with the sign flipped. */
    VARIABLE_INTEGER {
        @Override
        void pack(ByteOutput key, int start) throws IOException {
            long number = WritableComparator.readVLong(key.bytes, start);
            key.position = start;
            Serialized.writeLong(number ^ Long.MIN_VALUE, key);
        }

        @Override
        void unpack(byte[] bytes, int offset, int length, ByteOutput out) {
            Serialized.writeVLong(ByteBuffer.wrap(bytes).getLong(offset) ^ Long.MIN_VALUE, out);
        }
    },
    /** A negative number with all bits flipped, any other with its sign flipped. */
    FLOATING {
        @Override
        void pack(ByteOutput key, int start) {
            flip(key, start, key.bytes[start] < 0);
        }

        @Override
        void unpack(byte[] bytes, int offset, int length, ByteOutput out) {
            out.write(bytes, offset, length);
            flip(out, out.position - length, bytes[offset] >= 0);
        }
    },
    /** As they are, since they sort. */
    SORTING,
    /** As they are, and sorted by the job's comparator. */
    COMPARED;

    private static final byte SIGN = (byte) 0x80;

    private record Natural(Class<?> comparator, KeyForm form) {}

    private static final Map<Class<?>, Natural> KNOWN = Map.ofEntries(
            Map.entry(Text.class, new Natural(Text.Comparator.class, TEXT)),
            Map.entry(BytesWritable.class, new Natural(BytesWritable.Comparator.class, BYTES)),
            Map.entry(ByteWritable.class, new Natural(ByteWritable.Comparator.class, INTEGER)),
            Map.entry(ShortWritable.class, new Natural(ShortWritable.Comparator.class, INTEGER)),
            Map.entry(IntWritable.class, new Natural(IntWritable.Comparator.class, INTEGER)),
            Map.entry(LongWritable.class, new Natural(LongWritable.Comparator.class, INTEGER)),
            Map.entry(VIntWritable.class, new Natural(WritableComparator.class, VARIABLE_INTEGER)),
            Map.entry(VLongWritable.class, new Natural(WritableComparator.class, VARIABLE_INTEGER)),
            Map.entry(FloatWritable.class, new Natural(FloatWritable.Comparator.class, FLOATING)),
            Map.entry(DoubleWritable.class, new Natural(DoubleWritable.Comparator.class, FLOATING)),
            Map.entry(BooleanWritable.class, new Natural(BooleanWritable.Comparator.class, SORTING)),
            Map.entry(NullWritable.class, new Natural(NullWritable.Comparator.class, SORTING)));

    /** Only exact classes count: a subclass of a natural comparator may well reverse it. */
    static KeyForm of(JobConf job) {
        Class<?> type = job.getMapOutputKeyClass();
        RawComparator<?> comparator = job.getOutputKeyComparator();
        Natural natural = KNOWN.get(type);
        return natural != null && natural.comparator == comparator.getClass() && Serialized.isWritable(job, type)
                ? natural.form
                : COMPARED;
    }

    /** Turns the serialized key that begins at {@code start}, and ends at the position, into this form. */
    void pack(ByteOutput key, int start) throws IOException {}

    /** Appends the serialized key. */
    void unpack(byte[] bytes, int offset, int length, ByteOutput out) {
        out.write(bytes, offset, length);
    }

    private static void dropFirst(int count, ByteOutput key, int start) {
        key.position -= count;
        System.arraycopy(key.bytes, start + count, key.bytes, start, key.position - start);
    }

    private static void flip(ByteOutput number, int start, boolean allBits) {
        if (!allBits) {
            number.bytes[start] ^= SIGN;
            return;
        }
        for (int i = start; i < number.position; i++) {
            number.bytes[i] = (byte) ~number.bytes[i];
        }
    }
}
